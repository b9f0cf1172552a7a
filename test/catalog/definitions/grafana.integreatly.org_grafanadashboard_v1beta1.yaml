apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: grafanadashboards.grafana.integreatly.org }
spec:
  group: grafana.integreatly.org
  names:
    { kind: GrafanaDashboard, listKind: GrafanaDashboardList, plural: grafanadashboards, singular: grafanadashboard }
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
                allowCrossNamespaceImport: { type: boolean }
                configMapRef:
                  properties:
                    key: { type: string }
                    name: { default: "", type: string }
                    optional: { type: boolean }
                  required: [key]
                  type: object
                  x-kubernetes-map-type: atomic
                contentCacheDuration: { type: string }
                datasources:
                  items:
                    properties:
                      datasourceName: { type: string }
                      inputName: { type: string }
                    required: [datasourceName, inputName]
                    type: object
                  type: array
                envFrom:
                  items:
                    properties:
                      configMapKeyRef:
                        properties:
                          key: { type: string }
                          name: { default: "", type: string }
                          optional: { type: boolean }
                        required: [key]
                        type: object
                        x-kubernetes-map-type: atomic
                      secretKeyRef:
                        properties:
                          key: { type: string }
                          name: { default: "", type: string }
                          optional: { type: boolean }
                        required: [key]
                        type: object
                        x-kubernetes-map-type: atomic
                    type: object
                  type: array
                envs:
                  items:
                    properties:
                      name: { type: string }
                      value: { type: string }
                      valueFrom:
                        properties:
                          configMapKeyRef:
                            properties:
                              key: { type: string }
                              name: { default: "", type: string }
                              optional: { type: boolean }
                            required: [key]
                            type: object
                            x-kubernetes-map-type: atomic
                          secretKeyRef:
                            properties:
                              key: { type: string }
                              name: { default: "", type: string }
                              optional: { type: boolean }
                            required: [key]
                            type: object
                            x-kubernetes-map-type: atomic
                        type: object
                    required: [name]
                    type: object
                  type: array
                folder: { type: string }
                folderRef: { type: string }
                folderUID: { type: string }
                grafanaCom:
                  properties:
                    id: { type: integer }
                    revision: { type: integer }
                  required: [id]
                  type: object
                gzipJson: { format: byte, type: string }
                instanceSelector:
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
                  x-kubernetes-validations:
                    - { message: Value is immutable, rule: self == oldSelf }
                json: { type: string }
                jsonnet: { type: string }
                jsonnetLib:
                  properties:
                    fileName: { type: string }
                    gzipJsonnetProject: { format: byte, type: string }
                    jPath:
                      items: { type: string }
                      type: array
                  required: [fileName, gzipJsonnetProject]
                  type: object
                plugins:
                  items:
                    properties:
                      name: { type: string }
                      version: { type: string }
                    required: [name, version]
                    type: object
                  type: array
                resyncPeriod:
                  {
                    default: 5m,
                    format: duration,
                    pattern: "^([0-9]+(\\.[0-9]+)?(ns|us|\xB5s|ms|s|m|h))+$",
                    type: string,
                  }
                url: { type: string }
                urlAuthorization:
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
                        username:
                          properties:
                            key: { type: string }
                            name: { default: "", type: string }
                            optional: { type: boolean }
                          required: [key]
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                  type: object
              required: [instanceSelector]
              type: object
              x-kubernetes-validations:
                - {
                    message: Only one of folderUID or folderRef can be declared at the same time,
                    rule: (has(self.folderUID) &&
                      !(has(self.folderRef))) || (has(self.folderRef) && !(has(self.folderUID))) || !(has(self.folderRef) && (has(self.folderUID))),
                  }
                - {
                    message: folder field cannot be set when folderUID or folderRef is already declared,
                    rule: (has(self.folder)
                      && !(has(self.folderRef) || has(self.folderUID))) || !(has(self.folder)),
                  }
            status:
              properties:
                NoMatchingInstances: { type: boolean }
                conditions:
                  items:
                    properties:
                      lastTransitionTime: { format: date-time, type: string }
                      message: { maxLength: 32768, type: string }
                      observedGeneration: { format: int64, minimum: 0, type: integer }
                      reason:
                        {
                          maxLength: 1024,
                          minLength: 1,
                          pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$",
                          type: string,
                        }
                      status:
                        enum: ["True", "False", Unknown]
                        type: string
                      type:
                        {
                          maxLength: 316,
                          pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$',
                          type: string,
                        }
                    required: [lastTransitionTime, message, reason, status, type]
                    type: object
                  type: array
                contentCache: { format: byte, type: string }
                contentTimestamp: { format: date-time, type: string }
                contentUrl: { type: string }
                hash: { type: string }
                lastResync: { format: date-time, type: string }
                uid: { type: string }
              type: object
          type: object
      subresources:
        status: {}
