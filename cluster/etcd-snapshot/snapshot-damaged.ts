import { defineFault } from '../../core/fault.ts';

/** `atBytes` is the offset in the file. */
export const snapshotDamaged = defineFault<{ name: string; atBytes: number; reason: string }>(
  'cluster/etcd-snapshot-damaged',
  {
    kind: 'operator',
    title: ({ name, atBytes, reason }) => `${name} is not a valid etcd snapshot: at byte ${atBytes}, ${reason}`,
    state: () => 'Nothing was changed. A cluster cannot be restored from this file.',
    remedy: () => 'Take a new snapshot with rackwright backup etcd, and keep older ones until it is done.',
  },
);
