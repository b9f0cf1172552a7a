/**
 * The digest that each image tag had at release, for images that upstream does not pin itself. Each is the digest of
 * the multi-architecture index. Tags that are rebuilt by design are not listed.
 *
 * The digests come from a project's own files or image lists, or from two unrelated users who agree; they were not
 * read from the registries. `platform pin` compares against them, and they are never deployed by themselves.
 */
export const releasedImages: Readonly<Record<string, string>> = {
  'chrislusf/seaweedfs:4.44': 'e67e8c385484120b78bff47ba5f4debbca47fbd27ed1a39f016f47e8baea615b',
  'docker.io/grafana/loki:3.7.6': 'efd47c67f9bac88ca29bcf8cb997d9ab29d1848bd0aff579282295542a745952',
  'ghcr.io/ferretdb/ferretdb:2.7.0': '5706414241eb84f0515512c37b46db0f1b1eac9e5ceb7e4c2523211c184b1985',
  'ghcr.io/ferretdb/postgres-documentdb:17-0.107.0-ferretdb-2.7.0':
    '2386795ec2aa7ae559304361979f1dc5708d383ee9020ae63dadc2940dfe58f7',
  'ghcr.io/siderolabs/cluster-api-talos-controller:v0.6.12':
    'ff3f4fc7dada9c3a6ca310921ee68be3d50f6e714b42976d85965cf61180b788',
  'quay.io/kubevirt/cdi-apiserver:v1.64.0': '076dd2f7f5c29fef35903b272af1ce892b01d1cc97ab1fa973fc7497bde2c7e2',
  'quay.io/kubevirt/cdi-cloner:v1.64.0': 'dc14442eca78ed07ce26235887268d23358a1166a33b80dddade613a5cf4e6c2',
  'quay.io/kubevirt/cdi-controller:v1.64.0': '9ef44a9364b0a434fbd9d4cd8508278f80df2c6b39e594536f238fd5a048d5dc',
  'quay.io/kubevirt/cdi-importer:v1.64.0': '56fad7dd06c45be2abd303736b380ff36e9c6827bb1543cee6b67e1a5ac80c1c',
  'quay.io/kubevirt/cdi-operator:v1.64.0': '3a119a73bc1c9313a71289ff990eb87408cdd8a436925ef4656ecb5574127169',
  'quay.io/kubevirt/cdi-uploadproxy:v1.64.0': 'dea42c721f1a79ea1e0aef0450595723e7c3bbe61067cbfb0963bc4f45e16172',
  'quay.io/kubevirt/cdi-uploadserver:v1.64.0': '79420a4e2769ef3cba123ae989c23faba7ebfe61a3b16c5509c5348cde8410fd',
  'quay.io/metallb/controller:v0.16.1': 'f51ab515de9ccd20dc3dccb093e48df8adddac019326c456f449e55ba91b6420',
  'quay.io/metallb/speaker:v0.16.1': '16561e96531e1852d5c229ad7fae6e994dcfa983ff7f4de6b6208b34a4e2ddbc',
  'registry.k8s.io/autoscaling/vpa-admission-controller:1.5.1':
    '9928d59477fb27e511f545aba976b4f5196ac4ca9779f26fc50fc7228986f013',
  'registry.k8s.io/autoscaling/vpa-recommender:1.5.1':
    'e629c61b75ebec1c2db0a9657de975b116458e4e4b5d847fa402159d993dfd3b',
  'registry.k8s.io/autoscaling/vpa-updater:1.5.1': 'cba2aa4b323968de80a3d77429ee67fb456d8eaf3487475ab75a5d705539f018',
  'registry.k8s.io/metrics-server/metrics-server:v0.7.2':
    'ffcb2bf004d6aa0a17d90e0247cf94f2865c8901dcab4427034c341951c239f9',
  'registry.k8s.io/sig-storage/csi-attacher:v4.10.0':
    'be59d0556508d3dd419cc34c53062f170a28902ef36e832b947c7796458a083d',
  'registry.k8s.io/sig-storage/csi-external-health-monitor-controller:v0.16.0':
    'ac3963bfd4246da386b82d810a348e9d42a9e4b746acaf4dbcbe0766643cc2fa',
  'registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.13.0':
    'd7138bcc3aa5f267403d45ad4292c95397e421ea17a0035888850f424c7de25d',
  'registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.15.0':
    '11f199f6bec47403b03cb49c79a41f445884b213b382582a60710b8c6fdc316a',
  'registry.k8s.io/sig-storage/csi-provisioner:v5.2.0':
    'd5e46da8aff7d73d6f00c761dae94472bcda6e78f4f17b3802dc89d44de0111b',
  'registry.k8s.io/sig-storage/csi-provisioner:v6.1.0':
    'e5900dc98b0d02f317ea9572f3824983c47a2fb5d5fe2b160aedf1b99c14c9e4',
  'registry.k8s.io/sig-storage/csi-resizer:v1.11.2': 'be6a7de1d43dba90710b61bd3d0d8f568654a6adadaeea9188cf4cd3554cbb87',
  'registry.k8s.io/sig-storage/csi-resizer:v1.13.2': '8ddd178ba5d08973f1607f9b84619b58320948de494b31c9d7cd5375b316d6d4',
  'registry.k8s.io/sig-storage/csi-resizer:v2.0.0': '4a95d94e57ad82f6977cd8d4fdcfcfc0b83f02d990e4e7715b688c20970a906d',
  'registry.k8s.io/sig-storage/csi-snapshotter:v7.0.0':
    '682d5015146de0f922def125a3be1e2a29c43a3eb45700600e4e0733ec3f5752',
  'registry.k8s.io/sig-storage/csi-snapshotter:v8.2.0':
    'dd788d79cf4c1b8edee6d9b80b8a1ebfc51a38a365c5be656986b129be9ac784',
  'registry.k8s.io/sig-storage/csi-snapshotter:v8.4.0':
    'c7e0a3718832b6197ce8b29fefb3fed3d84f4fbcdf08f4606140dbec2566501d',
  'registry.k8s.io/sig-storage/livenessprobe:v2.17.0':
    '9b75b9ade162136291d5e8f13a1dfc3dec71ee61419b1bfc112e0796ff8a6aa9',
  'registry.k8s.io/sig-storage/snapshot-controller:v7.0.0':
    '2084f69694f0fae24d1a3039e02102beaef3ae912c10e59094449196a63ffb7e',
  'registry.k8s.io/sig-storage/snapshot-controller:v8.2.0':
    '9dade8f2f3ab29e3919c41b343f8d77b12178ac51f25574d7ed2d45a3e3ef69d',
  'registry.k8s.io/sig-storage/snapshot-controller:v8.6.0':
    '81e79f205083f105e573ba2ebfe5964ede7f69a154e8627f53ebbbccd3ed9f70',
};
