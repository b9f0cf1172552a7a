apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: vmalertmanagers.operator.victoriametrics.com }
spec:
  group: operator.victoriametrics.com
  names:
    kind: VMAlertmanager
    listKind: VMAlertmanagerList
    plural: vmalertmanagers
    shortNames: [vma]
    singular: vmalertmanager
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            spec:
              properties:
                configRawYaml: { type: string }
                configSelector:
                  properties:
                    matchExpressions:
                      items:
                        properties:
                          key: { type: string }
                          operator: { type: string }
                          values:
                            items: { type: string }
                            type: array
                            x-kubernetes-list-type: atomic
                        required: [key, operator]
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties: { type: string }
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                disableNamespaceMatcher: { type: boolean }
                replicaCount: { format: int32, type: integer }
                resources:
                  properties:
                    claims:
                      items:
                        properties:
                          name: { type: string }
                          request: { type: string }
                        required: [name]
                        type: object
                      type: array
                      x-kubernetes-list-map-keys: [name]
                      x-kubernetes-list-type: map
                    limits:
                      additionalProperties:
                        anyOf:
                          - { type: integer }
                          - { type: string }
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      type: object
                    requests:
                      additionalProperties:
                        anyOf:
                          - { type: integer }
                          - { type: string }
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      type: object
                  type: object
                storage:
                  properties:
                    emptyDir:
                      properties:
                        medium: { type: string }
                        sizeLimit:
                          anyOf:
                            - { type: integer }
                            - { type: string }
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                      type: object
                    volumeClaimTemplate:
                      properties:
                        apiVersion: { type: string }
                        kind: { type: string }
                        metadata:
                          properties:
                            annotations:
                              additionalProperties: { type: string }
                              type: object
                            labels:
                              additionalProperties: { type: string }
                              type: object
                            name: { type: string }
                          type: object
                        spec:
                          properties:
                            accessModes:
                              items: { type: string }
                              type: array
                              x-kubernetes-list-type: atomic
                            dataSource:
                              properties:
                                apiGroup: { type: string }
                                kind: { type: string }
                                name: { type: string }
                              required: [kind, name]
                              type: object
                              x-kubernetes-map-type: atomic
                            dataSourceRef:
                              properties:
                                apiGroup: { type: string }
                                kind: { type: string }
                                name: { type: string }
                                namespace: { type: string }
                              required: [kind, name]
                              type: object
                            resources:
                              properties:
                                limits:
                                  additionalProperties:
                                    anyOf:
                                      - { type: integer }
                                      - { type: string }
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  type: object
                                requests:
                                  additionalProperties:
                                    anyOf:
                                      - { type: integer }
                                      - { type: string }
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  type: object
                              type: object
                            selector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key: { type: string }
                                      operator: { type: string }
                                      values:
                                        items: { type: string }
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required: [key, operator]
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties: { type: string }
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            storageClassName: { type: string }
                            volumeAttributesClassName: { type: string }
                            volumeMode: { type: string }
                            volumeName: { type: string }
                          type: object
                        status:
                          properties:
                            accessModes:
                              items: { type: string }
                              type: array
                              x-kubernetes-list-type: atomic
                            allocatedResourceStatuses:
                              additionalProperties: { type: string }
                              type: object
                              x-kubernetes-map-type: granular
                            allocatedResources:
                              additionalProperties:
                                anyOf:
                                  - { type: integer }
                                  - { type: string }
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              type: object
                            capacity:
                              additionalProperties:
                                anyOf:
                                  - { type: integer }
                                  - { type: string }
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                x-kubernetes-int-or-string: true
                              type: object
                            conditions:
                              items:
                                properties:
                                  lastProbeTime: { format: date-time, type: string }
                                  lastTransitionTime: { format: date-time, type: string }
                                  message: { type: string }
                                  reason: { type: string }
                                  status: { type: string }
                                  type: { type: string }
                                required: [status, type]
                                type: object
                              type: array
                              x-kubernetes-list-map-keys: [type]
                              x-kubernetes-list-type: map
                            currentVolumeAttributesClassName: { type: string }
                            modifyVolumeStatus:
                              properties:
                                status: { type: string }
                                targetVolumeAttributesClassName: { type: string }
                              required: [status]
                              type: object
                            phase: { type: string }
                          type: object
                      type: object
                  type: object
              type: object
            status:
              properties:
                conditions:
                  items:
                    properties:
                      lastTransitionTime: { format: date-time, type: string }
                      lastUpdateTime: { format: date-time, type: string }
                      message: { maxLength: 32768, type: string }
                      observedGeneration: { format: int64, minimum: 0, type: integer }
                      reason: { maxLength: 1024, minLength: 1, type: string }
                      status:
                        enum: ["True", "False", Unknown]
                        type: string
                      type: { maxLength: 316, type: string }
                    required: [lastTransitionTime, lastUpdateTime, reason, status, type]
                    type: object
                  type: array
                  x-kubernetes-list-map-keys: [type]
                  x-kubernetes-list-type: map
                observedGeneration: { format: int64, type: integer }
                reason: { type: string }
                updateStatus: { type: string }
              type: object
          required: [spec]
          type: object
      subresources:
        status: {}
