import { kubernetesEndOfLife } from '../../../catalog/kubernetes-releases.ts';
import type { Release, ValueRule } from '../../values/value-rule.ts';
import { byRelease, versionRule } from '../../values/version-rule.ts';

/** The newest version for which upstream publishes a worker image. */
const newestImage = 'v1.34.1';

const release = (version: string, tag = version): Release => ({
  series: version,
  tag,
  endOfLife: kubernetesEndOfLife(version),
});

/** The versions of tenant clusters, each with the tag of its worker image. Kamaji supports nothing after 1.35. */
export const clusterReleases = [
  release('v1.32.1'),
  release('v1.33.5'),
  release(newestImage),
  release('v1.35.8', newestImage),
];

const rule = versionRule(clusterReleases, newestImage);

/** A rack that installs from a mirror defaults to a version whose workers download nothing. */
export const clusterVersionRule: ValueRule = {
  ...rule,
  standard: (facts) => (facts.mirror === undefined ? rule.standard?.(facts) : undefined) ?? newestImage,
};

export const workerRepository = 'quay.io/capk/ubuntu-2404-container-disk';

/** A template expression for the worker image of the chosen version. */
export const workerImage = `${workerRepository}:${byRelease(clusterReleases, ({ tag }) => tag)}`;

/**
 * A shell script that replaces kubeadm and the kubelet if the image has another version. It runs before the worker
 * joins, and a failure prevents the join. Kubelet 1.35 exits on a flag that the image sets.
 */
export const installKubernetes = (version: string): string => `if [ "$(kubeadm version -o short)" != ${version} ]; then
  for program in kubeadm kubelet; do
    url=https://dl.k8s.io/release/${version}/bin/linux/amd64/$program
    path=$(command -v $program)
    curl -fsSL --retry 10 -o "$path.new" "$url" || exit 1
    echo "$(curl -fsSL --retry 10 "$url.sha256")  $path.new" | sha256sum -c - || exit 1
    chmod 755 "$path.new" && mv "$path.new" "$path" || exit 1
  done
  [ ! -f /etc/default/kubelet ] || sed -i 's/--pod-infra-container-image=[^ "]*//' /etc/default/kubelet
fi
`;
