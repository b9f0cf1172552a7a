import { mkdir, mkdtemp, rename, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { dig, digList, digText, type KubeObject } from '../../../../cluster/index.ts';
import type { ApiServer } from './start-api-server.ts';

export interface PodNode {
  readonly name: string;
  readonly address: string;
  /** Holds the node's host paths and the pod's volumes. */
  readonly folder: string;
}

/** What the kubelet passes to the container runtime. */
export interface Container {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly mounts: readonly { readonly from: string; readonly to: string; readonly isReadOnly: boolean }[];
  readonly isRootReadOnly: boolean;
  /** The port of the readiness probe. */
  readonly probePort: number;
  /** Brings the Secret volumes up to date. */
  readonly syncSecrets: () => Promise<void>;
}

/** Does a kubelet's work for a Deployment with one container: creates its volumes, and resolves its variables. */
export async function preparePod(deployment: KubeObject, node: PodNode, api: ApiServer): Promise<Container> {
  const { namespace = '' } = deployment.metadata;
  const pod = dig(deployment, 'spec', 'template', 'spec');
  const [container] = digList(pod, 'containers');
  const text = (from: unknown, ...path: string[]) => digText(from, ...path) ?? '';
  const fields: Readonly<Record<string, string>> = { 'spec.nodeName': node.name, 'status.hostIP': node.address };
  const env = Object.fromEntries(
    digList(container, 'env').map((one) => [
      text(one, 'name'),
      fields[text(one, 'valueFrom', 'fieldRef', 'fieldPath')] ?? text(one, 'value'),
    ]),
  );
  const volumes = digList(pod, 'volumes');
  const folderOf = (name: string) => {
    const volume = volumes.find((one) => text(one, 'name') === name);
    return join(node.folder, digText(volume, 'hostPath', 'path') ?? `volumes/${name}`);
  };
  const account = folderOf('kube-api-access');
  const mounts = [
    ...digList(container, 'volumeMounts').map((one) => ({
      from: folderOf(text(one, 'name')),
      to: text(one, 'mountPath'),
      isReadOnly: dig(one, 'readOnly') === true,
    })),
    { from: account, to: '/var/run/secrets/kubernetes.io/serviceaccount', isReadOnly: true },
  ];
  for (const { from } of mounts) await mkdir(from, { recursive: true, mode: 0o755 });
  const syncSecrets = async () => {
    const token = await api.tokenOf(namespace, text(pod, 'serviceAccountName'));
    await project(account, { token, 'ca.crt': api.authority, namespace });
    for (const volume of volumes.filter((one) => dig(one, 'secret') !== undefined)) {
      const secret = await api.kube.get('v1', 'Secret', text(volume, 'secret', 'secretName'), namespace);
      const data = Object.entries(secret?.['data'] as Record<string, string>);
      await project(folderOf(text(volume, 'name')), Object.fromEntries(data.map(([key, one]) => [key, atob(one)])));
    }
  };
  await syncSecrets();
  const probed = dig(container, 'readinessProbe', 'tcpSocket', 'port');
  return {
    args: digList(container, 'args').map((one) =>
      String(one).replaceAll(/\$\((\w+)\)/g, (whole, name: string) => env[name] ?? whole),
    ),
    env,
    mounts,
    isRootReadOnly: dig(container, 'securityContext', 'readOnlyRootFilesystem') === true,
    probePort: Number(
      dig(
        digList(container, 'ports').find((one) => dig(one, 'name') === probed),
        'containerPort',
      ),
    ),
    syncSecrets,
  };
}

/** Writes a volume as the kubelet does: each file is a link through `..data`, which is replaced atomically. */
async function project(folder: string, files: Readonly<Record<string, string>>): Promise<void> {
  const version = await mkdtemp(join(folder, '..version-'));
  for (const [name, text] of Object.entries(files)) {
    await writeFile(join(version, name), text, { mode: 0o644 });
    await symlink(`..data/${name}`, join(folder, `${name}.new`));
  }
  await symlink(basename(version), join(folder, '..data.new'));
  for (const name of ['..data', ...Object.keys(files)]) await rename(join(folder, `${name}.new`), join(folder, name));
}
