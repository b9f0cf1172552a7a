apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: vmalerts.operator.victoriametrics.com }
spec:
  group: operator.victoriametrics.com
  names: { kind: VMAlert, listKind: VMAlertList, plural: vmalerts, singular: vmalert }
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
                datasource:
                  properties:
                    basicAuth:
                      properties:
                        password:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                        password_file: { type: string }
                        username:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                    bearerTokenFile: { type: string }
                    bearerTokenSecret:
                      properties:
                        key: { type: string }
                        name: { default: "", type: string }
                        optional: { type: boolean }
                      required: [key]
                      type: object
                      x-kubernetes-map-type: atomic
                    headers:
                      items: { type: string }
                      type: array
                    oauth2:
                      required: [client_id, token_url]
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    tlsConfig: { type: object, x-kubernetes-preserve-unknown-fields: true }
                    url: { type: string }
                  required: [url]
                  type: object
                evaluationInterval: { pattern: "[0-9]+(ms|s|m|h)", type: string }
                notifiers:
                  items:
                    properties:
                      basicAuth:
                        properties:
                          password:
                            properties:
                              key: { type: string }
                              name: { default: "", type: string }
                              optional: { type: boolean }
                            required: [key]
                            type: object
                            x-kubernetes-map-type: atomic
                          password_file: { type: string }
                          username:
                            properties:
                              key: { type: string }
                              name: { default: "", type: string }
                              optional: { type: boolean }
                            required: [key]
                            type: object
                            x-kubernetes-map-type: atomic
                        type: object
                      bearerTokenFile: { type: string }
                      bearerTokenSecret:
                        properties:
                          key: { type: string }
                          name: { default: "", type: string }
                          optional: { type: boolean }
                        required: [key]
                        type: object
                        x-kubernetes-map-type: atomic
                      headers:
                        items: { type: string }
                        type: array
                      oauth2:
                        required: [client_id, token_url]
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      selector:
                        properties:
                          labelSelector:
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
                          namespaceSelector:
                            properties:
                              any: { type: boolean }
                              matchNames:
                                items: { type: string }
                                type: array
                            type: object
                        type: object
                      tlsConfig: { type: object, x-kubernetes-preserve-unknown-fields: true }
                      url: { type: string }
                    type: object
                  type: array
                remoteRead:
                  properties:
                    basicAuth:
                      properties:
                        password:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                        password_file: { type: string }
                        username:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                    bearerTokenFile: { type: string }
                    bearerTokenSecret:
                      properties:
                        key: { type: string }
                        name: { default: "", type: string }
                        optional: { type: boolean }
                      required: [key]
                      type: object
                      x-kubernetes-map-type: atomic
                    headers:
                      items: { type: string }
                      type: array
                    lookback: { type: string }
                    oauth2:
                      required: [client_id, token_url]
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    tlsConfig: { type: object, x-kubernetes-preserve-unknown-fields: true }
                    url: { type: string }
                  required: [url]
                  type: object
                remoteWrite:
                  properties:
                    basicAuth:
                      properties:
                        password:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                        password_file: { type: string }
                        username:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                    bearerTokenFile: { type: string }
                    bearerTokenSecret:
                      properties:
                        key: { type: string }
                        name: { default: "", type: string }
                        optional: { type: boolean }
                      required: [key]
                      type: object
                      x-kubernetes-map-type: atomic
                    concurrency: { format: int32, type: integer }
                    flushInterval: { pattern: "[0-9]+(ms|s|m|h)", type: string }
                    headers:
                      items: { type: string }
                      type: array
                    maxBatchSize: { format: int32, type: integer }
                    maxQueueSize: { format: int32, type: integer }
                    oauth2:
                      required: [client_id, token_url]
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    tlsConfig: { type: object, x-kubernetes-preserve-unknown-fields: true }
                    url: { type: string }
                  required: [url]
                  type: object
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
                selectAllByDefault: { type: boolean }
              required: [datasource]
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
          type: object
      subresources:
        status: {}
