import type { EtcdBackup } from '../../../agent/index.ts';

/** Lists etcd members by name. A member that never started has only an ID. */
export const memberNames = (members: EtcdBackup['members']): string =>
  members
    .map(({ name, id }) => name || id)
    .toSorted()
    .join(', ');
