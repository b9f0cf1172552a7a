# A single control plane whose config has cluster.etcd.advertisedSubnets. No Kubernetes API answers, and discovery is off.
- call: etcdMembers
  with: { local: true }
  answer:
    - id: 3420929696581089811n
      hostname: cp-1
      peerUrls: ["https://10.99.0.11:2380"]
      clientUrls: ["https://10.99.0.11:2379"]
      isLearner: false
- { call: etcdMembers, fault: talos/unreachable, isTimeout: true }
- { call: etcdForfeitLeadership, fault: talos/unreachable, isTimeout: true }
- { call: etcdRemoveMember, of: nobody, fault: talos/unreachable, isTimeout: true }
- { call: etcdLeave, fault: talos/unreachable, isTimeout: true }
- call: etcdStatus
  answer:
    memberId: 3420929696581089811n
    leader: 3420929696581089811n
    isLearner: false
    sizeBytes: 24576n
    sizeInUseBytes: 24576n
    raftTerm: 2n
    raftIndex: 29n
    raftAppliedIndex: 29n
    version: 3.6.17
    storageVersion: 3.6.0
    errors: []
- { call: etcdAlarms, answer: [] }
- { call: etcdDefragment }
