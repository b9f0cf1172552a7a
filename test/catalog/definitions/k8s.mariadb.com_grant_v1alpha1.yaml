apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: grants.k8s.mariadb.com }
spec:
  group: k8s.mariadb.com
  names:
    kind: Grant
    listKind: GrantList
    plural: grants
    shortNames: [gmdb]
    singular: grant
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
                database: { default: "*", type: string }
                grantOption: { default: false, type: boolean }
                host: { type: string }
                mariaDbRef:
                  properties:
                    kind: { type: string }
                    name: { type: string }
                    namespace: { type: string }
                    waitForIt: { default: true, type: boolean }
                  type: object
                privileges:
                  items: { type: string }
                  minItems: 1
                  type: array
                requeueInterval: { type: string }
                retryInterval: { type: string }
                table: { default: "*", type: string }
                username: { type: string }
              required: [mariaDbRef, privileges, username]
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
                currentPrivileges:
                  items: { type: string }
                  type: array
              type: object
          type: object
      subresources:
        status: {}
