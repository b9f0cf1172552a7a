# The kubelet behaviour that kwok simulates. Pods are slow on purpose, so that a PodDisruptionBudget has something to wait for.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: { name: node-is-ready }
spec:
  resourceRef: { apiGroup: v1, kind: Node }
  selector:
    matchExpressions:
      - { key: '.status.conditions.[] | select(.type == "Ready") | .status', operator: NotIn, values: ["True"] }
  next:
    statusTemplate: |
      conditions: [{ type: Ready, status: 'True', reason: KubeletReady, lastHeartbeatTime: {{ Now | Quote }} }]
      allocatable: { cpu: '64', memory: 256Gi, pods: '110' }
      {{ with .metadata.annotations }}{{ with index . "kubelet-port" }}
      addresses: [{ type: InternalIP, address: 127.0.0.1 }]
      daemonEndpoints: { kubeletEndpoint: { Port: {{ . }} } }
      {{ end }}{{ end }}
      nodeInfo: { kubeletVersion: v1.34.1 }
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: { name: pod-starts }
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - { key: .metadata.deletionTimestamp, operator: DoesNotExist }
      - { key: .metadata.labels.broken, operator: DoesNotExist }
      - { key: '.status.conditions.[] | select(.type == "Ready") | .status', operator: NotIn, values: ["True"] }
  delay: { durationMilliseconds: 700 }
  next:
    statusTemplate: |
      phase: Running
      conditions: [{ type: Ready, status: 'True', lastTransitionTime: {{ Now | Quote }} }]
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: { name: pod-breaks }
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - { key: .metadata.labels.broken, operator: Exists }
      - { key: '.status.conditions.[] | select(.type == "Ready") | .status', operator: In, values: ["True"] }
  next:
    statusTemplate: |
      conditions: [{ type: Ready, status: 'False' }]
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: { name: pod-ends }
spec:
  resourceRef: { apiGroup: v1, kind: Pod }
  selector:
    matchExpressions:
      - { key: .metadata.deletionTimestamp, operator: Exists }
  delay: { durationMilliseconds: 500 }
  next: { delete: true }
