# cp-1 of two control planes while the other one is paused. Etcd listens on the shared address; no Kubernetes API answers.
- { call: bootstrap, seconds: 0.4, fault: talos/already-exists, says: etcd data directory is not empty }
- call: etcdRemoveMember
  of: the paused member
  seconds: 2.1
  fault: talos/failed
  says: "failed to remove member: failed to remove member 15890069247289286982: etcdserver: no leader"
- { call: etcdSnapshot, seconds: 2.1, bytes: 57376 }
- call: etcdStatus
  seconds: 2.2
  answer:
    memberId: 3420929696581089811n
    isLearner: false
    sizeBytes: 57344n
    sizeInUseBytes: 32768n
    raftTerm: 6n
    raftIndex: 184n
    raftAppliedIndex: 184n
    version: 3.6.17
    storageVersion: 3.6.0
    errors: ["etcdserver: no leader"]
- { call: etcdMembers, seconds: 13.8, fault: talos/failed, says: "etcdserver: no leader" }
- call: etcdForfeitLeadership
  seconds: 14
  fault: talos/failed
  says: "failed to forfeit leadership: failed to list etcd members: etcdserver: no leader"
- { call: etcdMembers, with: { local: true }, seconds: 14.1, fault: talos/failed, says: "etcdserver: no leader" }
- { call: etcdAlarms, seconds: 15, fault: talos/unreachable, isTimeout: true }
