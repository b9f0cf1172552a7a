import type { Disk } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { TalosSecrets } from '../keys/secrets/talos-secrets.ts';
import type { MachineConfigRequest } from './machine-config-request.ts';

/**
 * Builds a config request with a placeholder disk and well-formed dummy secrets, to validate patches before the machine
 * or the cluster exists. The resulting config must never be applied.
 */
export function placeholderRequest(spec: RackSpec, machine: MachineSpec): MachineConfigRequest {
  const { bond, links = [] } = machine.network ?? {};
  return {
    spec,
    machine,
    secrets,
    installDisk: placeholderDisk,
    link: 'eth0',
    ...(bond === undefined ? {} : { members: bond.members.map((_, at) => `eth${at}`) }),
    ports: links.map((_, at) => `eth${at + 8}`),
  };
}

const pair = (name: string) => ({
  crt: `-----BEGIN CERTIFICATE-----\n${name}\n-----END CERTIFICATE-----\n`,
  key: `-----BEGIN PRIVATE KEY-----\n${name}\n-----END PRIVATE KEY-----\n`,
});

const secrets: TalosSecrets = {
  clusterId: 'placeholder',
  clusterSecret: 'placeholder',
  bootstrapToken: 'aaaaaa.aaaaaaaaaaaaaaaa',
  secretboxEncryptionSecret: 'placeholder',
  trustdToken: 'aaaaaa.aaaaaaaaaaaaaaaa',
  etcdCa: pair('etcd'),
  kubernetesCa: pair('kubernetes'),
  aggregatorCa: pair('aggregator'),
  serviceAccountKey: pair('service-account').key,
  osCa: pair('os'),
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
