import { supportedKubernetesMinors } from '../../core/rack-spec/supported-versions.ts';
import { parseImageReference } from '../../core/values/image-reference.ts';
import type { ConfigReader } from './config-reader.ts';

const components = ['apiServer', 'controllerManager', 'scheduler'];
const versionedKinds = ['KubeletConfig', 'KubeAPIServerConfig', 'KubeControllerManagerConfig', 'KubeSchedulerConfig'];
const otherKinds = ['KubeProxyConfig', 'KubeCoreDNSConfig', 'EtcdMemberConfig'];

/** Checks image references, and the Kubernetes version in their tags, which Talos checks only when a config is applied. */
export function checkImages(document: ConfigReader, kind: string): void {
  const [oldest, newest] = supportedKubernetesMinors[document.minor];
  const check = (path: string, isVersioned: boolean) => {
    if (document.text(path) === '') return;
    const image = parseImageReference(document.text(path));
    const minor = Number(/^v?1\.(\d+)\.\d+/.exec(image?.tag ?? '')?.[1]);
    if (image === undefined) document.refuse(path, 'must be an image reference, such as registry.example/name:tag');
    else if (isVersioned && !(minor >= oldest && minor <= newest))
      document.refuse(path, `must be tagged with a Kubernetes version from v1.${oldest}.0 to v1.${newest}.x`);
  };
  if (kind === '') {
    for (const section of ['machine.kubelet', ...components.map((one) => `cluster.${one}`)])
      check(`${section}.image`, true);
    for (const section of ['proxy', 'etcd', 'coreDNS']) check(`cluster.${section}.image`, false);
  } else if (versionedKinds.includes(kind) || otherKinds.includes(kind)) check('image', versionedKinds.includes(kind));
}
