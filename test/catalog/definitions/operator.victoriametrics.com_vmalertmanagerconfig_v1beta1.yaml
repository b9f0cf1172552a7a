apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: vmalertmanagerconfigs.operator.victoriametrics.com }
spec:
  group: operator.victoriametrics.com
  names:
    {
      kind: VMAlertmanagerConfig,
      listKind: VMAlertmanagerConfigList,
      plural: vmalertmanagerconfigs,
      singular: vmalertmanagerconfig,
    }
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
                inhibit_rules:
                  items:
                    properties:
                      equal:
                        items: { type: string }
                        type: array
                      source_matchers:
                        items: { type: string }
                        type: array
                      target_matchers:
                        items: { type: string }
                        type: array
                    type: object
                  type: array
                receivers:
                  items:
                    properties:
                      name: { minLength: 1, type: string }
                      webhook_configs:
                        items:
                          properties:
                            http_config: { type: object, x-kubernetes-preserve-unknown-fields: true }
                            max_alerts: { format: int32, minimum: 0, type: integer }
                            send_resolved: { type: boolean }
                            timeout:
                              {
                                pattern: "^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$",
                                type: string,
                              }
                            url: { type: string }
                            url_secret:
                              properties:
                                key: { type: string }
                                name: { default: "", type: string }
                                optional: { type: boolean }
                              required: [key]
                              type: object
                              x-kubernetes-map-type: atomic
                          type: object
                        type: array
                    required: [name]
                    type: object
                  type: array
                route:
                  properties:
                    active_time_intervals:
                      items: { type: string }
                      type: array
                    continue: { type: boolean }
                    group_by:
                      items: { type: string }
                      type: array
                    group_interval: { pattern: "[0-9]+(ms|s|m|h)", type: string }
                    group_wait: { pattern: "[0-9]+(ms|s|m|h)", type: string }
                    matchers:
                      items: { type: string }
                      type: array
                    mute_time_intervals:
                      items: { type: string }
                      type: array
                    receiver: { type: string }
                    repeat_interval: { pattern: "[0-9]+(ms|s|m|h)", type: string }
                    routes:
                      items: { x-kubernetes-preserve-unknown-fields: true }
                      type: array
                  required: [receiver]
                  type: object
                time_intervals:
                  items:
                    properties:
                      name: { type: string }
                      time_intervals:
                        items:
                          properties:
                            days_of_month:
                              items: { type: string }
                              type: array
                            location: { type: string }
                            months:
                              items: { type: string }
                              type: array
                            times:
                              items:
                                properties:
                                  end_time: { type: string }
                                  start_time: { type: string }
                                required: [end_time, start_time]
                                type: object
                              type: array
                            weekdays:
                              items: { type: string }
                              type: array
                            years:
                              items: { type: string }
                              type: array
                          type: object
                        type: array
                    required: [name, time_intervals]
                    type: object
                  type: array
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
                lastErrorParentAlertmanagerName: { type: string }
                observedGeneration: { format: int64, type: integer }
                reason: { type: string }
                updateStatus: { type: string }
              type: object
          type: object
      subresources:
        status: {}
