import { dirname } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import type { Clock, Files, Random } from '../../core/ports.ts';
import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import {
  createAdminKubeconfig,
  createClientKeys,
  isKubeconfigOf,
  mergeKubeconfig,
  mergeTalosconfig,
  parseSecretsFile,
  renderSecretsFile,
  type TalosRole,
  type TalosSecrets,
} from '../../talos/index.ts';
import { ensureNoRotation, trustingBoth } from '../memory/secrets/ca-rotation.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import { noSecrets } from '../memory/secrets/secrets-faults.ts';
import { foreignFile } from './access-files.ts';

interface AccessPorts {
  readonly files: Pick<Files, 'readText' | 'mode' | 'writeAtomically'>;
  readonly clock: Clock;
  readonly random: Random;
}

interface AccessRequest {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly path: string;
  /** Validity of the new certificate. */
  readonly hours: number;
}

const fileExists = defineFault<{ path: string }>('installer/file-there', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} already exists`,
  state: () => 'The file was not changed, and no secrets were written.',
  remedy: () => 'Choose another file name: existing files are never overwritten.',
});

const secretsExist = defineFault<{ path: string }>('installer/secrets-there', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path }) => `${path} already contains cluster secrets`,
  state: () => 'They were not replaced: machines installed with them would reject different secrets.',
  remedy: () => 'Give the other cluster a different name in its rack file.',
});

/**
 * Issues a Talos client certificate offline and merges it into a talosconfig, keeping other contexts. Returns the
 * context name. Faults: `installer/no-secrets`, `talos/talosconfig-invalid`.
 */
export async function writeTalosconfig(
  { spec, secrets, path, hours, roles }: AccessRequest & { roles: readonly TalosRole[] },
  ports: AccessPorts,
): Promise<string> {
  const keys = await createClientKeys(await decryptSecrets(spec, secrets), { roles, hours }, ports);
  const endpoints = spec.machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address);
  const existing = (await ports.files.readText(path)) ?? '';
  const { text, context } = mergeTalosconfig(existing, { cluster: spec.name, endpoints, keys });
  await ports.files.writeAtomically(path, text, 0o600);
  return context;
}

/** Generates an admin kubeconfig offline. Never overwrites the file of another cluster. */
export async function writeKubeconfig(
  { spec, secrets, path, hours }: AccessRequest,
  ports: AccessPorts,
): Promise<void> {
  const opened = await decryptSecrets(spec, secrets);
  const existing = await ports.files.readText(path);
  if (existing !== undefined && !isKubeconfigOf(existing, opened.kubernetesCa.crt)) throw foreignFile({ path });
  const endpoint = apiEndpoint(spec);
  const text = await createAdminKubeconfig(opened, { cluster: spec.name, endpoint, hours }, ports);
  await ports.files.writeAtomically(path, text, 0o600);
}

/**
 * Generates an admin kubeconfig and merges it into the user's, keeping other clusters. Returns the context name, which
 * becomes the current context. Faults: `installer/no-secrets`, `talos/kubeconfig-unreadable`.
 */
export async function mergeIntoKubeconfig(
  { spec, secrets, path, hours }: AccessRequest,
  ports: AccessPorts & { readonly files: Pick<Files, 'makeDirectory'> },
): Promise<string> {
  const request = { cluster: spec.name, endpoint: apiEndpoint(spec), hours };
  const ours = await createAdminKubeconfig(await decryptSecrets(spec, secrets), request, ports);
  const { text, context } = mergeKubeconfig((await ports.files.readText(path)) ?? '', ours);
  await ports.files.makeDirectory(dirname(path), 0o700);
  await ports.files.writeAtomically(path, text, 0o600);
  return context;
}

/** Imports the talosctl `secrets.yaml` of an existing cluster and stores it encrypted. */
export async function importSecrets({ secrets, text }: { secrets: ClusterSecrets; text: string }): Promise<void> {
  if ((await secrets.read()) !== undefined) throw secretsExist({ path: secrets.path });
  await secrets.encryptAndSave(parseSecretsFile(text));
}

/** Writes the secrets unencrypted to a new file, in the format of `talosctl gen secrets`. */
export async function exportSecrets(
  { spec, secrets, path }: Omit<AccessRequest, 'hours'>,
  { files }: Pick<AccessPorts, 'files'>,
): Promise<void> {
  const opened = await decryptSecrets(spec, secrets);
  await ensureNoRotation(secrets);
  if ((await files.mode(path)) !== undefined) throw fileExists({ path });
  await files.writeAtomically(path, renderSecretsFile(opened), 0o600);
}

/** Decrypts the secrets. During a CA rotation they sign with the CA that all machines accept, and trust both. */
async function decryptSecrets(spec: RackSpec, secrets: ClusterSecrets): Promise<TalosSecrets> {
  const opened = await secrets.read();
  if (opened === undefined) throw noSecrets({ rack: spec.name, path: secrets.path });
  return trustingBoth(opened, await secrets.rotation());
}
