import type { Disk } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { TalosSecrets } from '../keys/secrets/talos-secrets.ts';
import type { MachineConfigRequest } from './machine-config-request.ts';
import { placeholder } from './placeholder.ts';

/**
 * Builds a config request with a placeholder disk and well-formed dummy secrets, to validate patches before the machine
 * or the cluster exists. The resulting config must never be applied.
 */
export function placeholderRequest(spec: RackSpec, machine: MachineSpec): MachineConfigRequest {
  const { bond, links = [], bonds = [] } = machine.network ?? {};
  return {
    spec,
    machine,
    secrets: placeholderSecrets,
    installDisk: placeholderDisk,
    link: 'eth0',
    ...(bond === undefined ? {} : { members: bond.members.map((_, at) => `eth${at}`) }),
    ports: links.map((_, at) => `eth${at + 8}`),
    bondMembers: bonds.map(({ members }, of) => members.map((_, at) => `eth${100 * (of + 1) + at}`)),
  };
}

const pair = {
  crt: `-----BEGIN CERTIFICATE-----\n${placeholder}\n-----END CERTIFICATE-----\n`,
  key: `-----BEGIN PRIVATE KEY-----\n${placeholder}\n-----END PRIVATE KEY-----\n`,
};

/** 32 bytes in base64. */
const bytes = `${placeholder.padEnd(43, 'A')}=`;

export const placeholderSecrets: TalosSecrets = {
  clusterId: bytes,
  clusterSecret: bytes,
  bootstrapToken: placeholder,
  secretboxEncryptionSecret: bytes,
  trustdToken: placeholder,
  etcdCa: pair,
  kubernetesCa: pair,
  aggregatorCa: pair,
  serviceAccountKey: pair.key,
  osCa: pair,
};

/** A stand-in disk for configs that are not used to install. */
export const placeholderDisk: Disk = {
  name: 'placeholder',
  path: '/dev/placeholder',
  sizeBytes: 0n,
  serial: 'placeholder',
  transport: 'nvme',
  rotational: false,
  readOnly: false,
  signatures: [],
};
