apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: users.k8s.mariadb.com }
spec:
  group: k8s.mariadb.com
  names:
    kind: User
    listKind: UserList
    plural: users
    shortNames: [umdb]
    singular: user
  scope: Namespaced
  versions:
    - name: v1alpha1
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
                cleanupPolicy:
                  enum: [Skip, Delete]
                  type: string
                host: { maxLength: 255, type: string }
                mariaDbRef:
                  properties:
                    kind: { type: string }
                    name: { type: string }
                    namespace: { type: string }
                    waitForIt: { default: true, type: boolean }
                  type: object
                maxUserConnections: { default: 10, format: int32, type: integer }
                name: { maxLength: 80, type: string }
                passwordHashSecretKeyRef:
                  properties:
                    key: { type: string }
                    name: { default: "", type: string }
                  required: [key]
                  type: object
                  x-kubernetes-map-type: atomic
                passwordPlugin:
                  properties:
                    pluginArgSecretKeyRef:
                      properties:
                        key: { type: string }
                        name: { default: "", type: string }
                      required: [key]
                      type: object
                      x-kubernetes-map-type: atomic
                    pluginNameSecretKeyRef:
                      properties:
                        key: { type: string }
                        name: { default: "", type: string }
                      required: [key]
                      type: object
                      x-kubernetes-map-type: atomic
                  type: object
                passwordSecretKeyRef:
                  properties:
                    key: { type: string }
                    name: { default: "", type: string }
                  required: [key]
                  type: object
                  x-kubernetes-map-type: atomic
                requeueInterval: { type: string }
                require:
                  properties:
                    issuer: { type: string }
                    ssl: { type: boolean }
                    subject: { type: string }
                    x509: { type: boolean }
                  type: object
                retryInterval: { type: string }
              required: [mariaDbRef]
              type: object
            status:
              properties:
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
              type: object
          type: object
      subresources:
        status: {}
