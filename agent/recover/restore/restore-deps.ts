import { defineFault, Fault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { loadBundle } from '../../../installer/bundle/rack-registry/load-bundle.ts';
import { findEtcdData, readEtcdState } from '../../../rack/access/etcd-state.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { openBackup } from '../../etcd/backup/open-backup.ts';
import { verifyBackup } from '../../etcd/backup/verify-backup.ts';
import { wipeEtcd } from '../../etcd/member/wipe-etcd.ts';
import type { Fence } from '../../node/remove-dead/fence.ts';
import { removeDeadDeps } from '../../node/remove-dead/remove-dead-deps.ts';
import { fluxGate } from './controllers/flux-gate.ts';
import { volumesGate } from './controllers/volumes-gate.ts';
import { readLeaderState } from './read-leader-state.ts';
import type { RestoreDeps } from './restore-plan.ts';
import type { EtcdData } from './wipe-etcd-step.ts';
import { restartApiClients } from './workers/restart-api-clients.ts';

const quorumRegained = defineFault<{ name: string }>('agent/etcd-majority-back', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} reports that etcd has a leader again: no restore is needed`,
  state: () => 'No etcd data was discarded.',
  remedy: () => 'Run rackwright recover again to see what is left to do.',
});

export interface RestoreInputs {
  readonly living: readonly [MachineSpec, ...MachineSpec[]];
  readonly dead: readonly { readonly entry: MachineSpec; readonly fence: Fence | undefined }[];
  /** The running workers. */
  readonly workers?: readonly MachineSpec[];
  readonly backup: string;
  readonly identities: readonly string[];
}

/** Builds the dependencies of a restore on the surviving control planes. */
export function restoreDeps(
  rack: OpenRack,
  { living, dead, workers = [], backup, identities }: RestoreInputs,
): RestoreDeps {
  const { watch, cluster, options, ports } = rack;
  const { talos, etcdCluster, kube } = cluster;
  return {
    ...{ living, etcdCluster, kube },
    ...(options.rackFile.spec.airGap && {
      loadRegistries: (after) =>
        loadBundle(rack, { after, use: 'repair', concerns: (machine) => living.some(({ name }) => name === machine) }),
    }),
    dead: dead.map(({ entry, fence }) => {
      const { silence, removed } = removeDeadDeps(rack, entry, { isKubeReachable: false });
      return { silence: { ...silence, name: entry.name }, fence, removed };
    }),
    gates: [
      backupGate(rack, backup, identities),
      leaderlessGate(
        rack,
        living,
        dead.map(({ entry }) => entry),
      ),
    ],
    workerRestarts: workers.map((entry) =>
      restartApiClients(entry, { talos, kube, warn: (reason) => options.emit({ type: 'plan.doubted', reason }) }),
    ),
    compared: [
      volumesGate(cluster, () =>
        options.rackFile.spec.machines.filter(({ name }) => rack.memory.installOf(name).isConfirmed),
      ),
      fluxGate(options.rackFile.spec, kube),
    ],
    empty: {
      find: machineFinder({ ...options.rackFile, ...watch }),
      dataOf: (entry, signal) =>
        talos(entry, async (client): Promise<EtcdData> => {
          const data = await findEtcdData(client, signal);
          if (data !== 'none') return data;
          return (await readEtcdState(client, signal)).kind === 'waiting' ? 'waits' : 'none';
        }),
      wipe: (entry, seen, signal) => talos(entry, (client) => wipeEtcd(client, seen, signal)),
    },
    restore: {
      queryEtcd: (entry, signal) => talos(entry, (client) => readEtcdState(client, signal)),
      begin: (entry, signal) =>
        talos(entry, async (client) => {
          const snapshot = openBackup(backup, identities, ports.files);
          await client.etcdRecover(snapshot, { signal, deadline: minutes(5) });
          await client.bootstrap({ recover: true, signal }).catch((thrown: unknown) => {
            // The machine already has data. The next check determines which cluster it belongs to.
            if (!(thrown instanceof Fault && thrown.code === 'talos/already-exists')) throw thrown;
          });
        }),
    },
  };
}

/**
 * Stops the restore if any old member has a leader, and waits while a living one times out. Dead members do not block
 * it.
 */
export const leaderlessGate = (
  { cluster }: OpenRack,
  living: readonly MachineSpec[],
  dead: readonly MachineSpec[] = [],
): Gate => ({
  id: 'etcd-leaderless',
  title: 'No member of the old etcd has a leader',
  isFinal: true,
  async check(_found, signal) {
    const members = [...living, ...dead];
    const states = await Promise.all(members.map((entry) => readLeaderState(cluster, entry, signal)));
    const name = members[states.indexOf('leader')]?.name;
    if (name !== undefined) return stop(quorumRegained({ name }));
    const slow = living.find((_, at) => states[at] === 'timeout');
    return slow === undefined
      ? pass
      : wait(`etcd on ${slow.name} timed out, so it may have a leader: raise --timeout, or reboot it`);
  },
});

/** Verifies the backup again, since after the wipe it is the only copy of the data. */
const backupGate = ({ ports, options }: OpenRack, path: string, identities: readonly string[]): Gate => ({
  id: 'backup-whole',
  title: 'The backup is intact',
  isFinal: true,
  async check() {
    if (path === '' && options.readOnly) return wait('a dry run takes no snapshot');
    await verifyBackup(path, identities, ports);
    return pass;
  },
});
