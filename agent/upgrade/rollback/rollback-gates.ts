import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { etcdMinorOf } from '../talos/release/etcd-version.ts';
import { readDowngradedConfig } from './downgrade-machine-config.ts';
import { noPreviousVersion } from './roll-back-talos.ts';
import { olderMinorOf, type RollbackRoute } from './rollback-route.ts';

const configTooNew = defineFault<{ name: string; to: string; problems: string }>('agent/rollback-config-unreadable', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, to, problems }) => `Talos ${to} cannot read the machine config of ${name}: ${problems}`,
  state: ({ name }) => `${name} was not rolled back: it would boot without its config and be unreachable.`,
  remedy: ({ name }) =>
    `Remove these settings from the rack file, run rackwright upgrade --only config --machine ${name}, then roll back.`,
});

const etcdTooNew = defineFault<{ name: string; to: string; minor: number }>('agent/rollback-etcd-unreadable', {
  kind: 'operator',
  exitCode: 3,
  title: ({ to, minor }) => `etcd has moved to storage version 3.${minor}, which the etcd of Talos ${to} cannot read`,
  state: ({ name }) => `${name} was not rolled back: its etcd member would not start.`,
  remedy: () =>
    'Upgrade to a fixed release of the running minor version. Or downgrade etcd first (talosctl etcd downgrade), then roll back.',
});

const unverified = defineFault<{ name: string; why: string }>('agent/rollback-unverified', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `Cannot verify that ${name} will work after a rollback: ${why}`,
  state: ({ name }) => `${name} was not rolled back.`,
  remedy: () =>
    'Run the rollback on the computer that ran the upgrade. If you know that it is safe, for example between two patch releases, add --override rollback-verified=REASON.',
});

interface Deps {
  readonly spec: Pick<RackSpec, 'machines'>;
  readonly cluster: Pick<ClusterAccess, 'talos'>;
}

/**
 * Requires the older Talos to be able to read the machine config, and its etcd the data. What is known to fail cannot
 * be overridden. If the older version is unknown, the previous minor is assumed, and the operator may know better.
 */
export function rollbackGates(entry: MachineSpec, route: RollbackRoute, deps: Deps): readonly Gate[] {
  const { name } = entry;
  const { from, to } = route;
  const minor = olderMinorOf(route);
  const inspect = async (signal: AbortSignal) => {
    if (minor === undefined) return undefined;
    const readable = etcdMinorOf(`${minor}.0`);
    const { problems, pinsEtcd, config, running } = await deps.cluster.talos(entry, (client) =>
      readDowngradedConfig(client, { name, minor }, signal),
    );
    const described = problems.map(({ document, path, message }) =>
      path === '' ? message : `${document}: ${path} ${message}`,
    );
    // The probe is removed only for a version that is known to lack it: any other needs it.
    if (to === undefined && config !== running) described.push('it has a network probe');
    if (described.length > 0) return configTooNew({ name, to: minor, problems: described.join('; ') });
    if (entry.role === 'worker' || pinsEtcd || readable === etcdMinorOf(from.version)) return undefined;
    const stored = await readStorageMinor(deps, signal);
    if (stored === undefined) return 'etcd-unknown';
    return stored > readable ? etcdTooNew({ name, to: minor, minor: stored }) : undefined;
  };
  return [
    {
      id: 'previous-version',
      title: 'The machine has been upgraded since its install',
      check: async () => (route.isNeverUpgraded === true ? stop(noPreviousVersion({ name })) : pass),
    },
    {
      id: 'rollback-compatible',
      title: 'The previous Talos version can read the machine config and the etcd data',
      isFinal: true,
      async check(_found, signal) {
        const fault = to === undefined ? undefined : await inspect(signal);
        return fault === undefined || fault === 'etcd-unknown' ? pass : stop(fault);
      },
    },
    {
      id: 'rollback-verified',
      title: "The previous Talos version and etcd's storage version are known, if they matter",
      async check(_found, signal) {
        const fault = await inspect(signal);
        if (fault === 'etcd-unknown')
          return stop(unverified({ name, why: 'no etcd member reports its storage version' }));
        if (fault === undefined || to !== undefined) return pass;
        return stop(
          unverified({ name, why: `its previous version is not in the local journal, and ${fault.message}` }),
        );
      },
    },
  ];
}

/** Returns the minor of etcd's storage version, or `undefined` if no member reports it. */
async function readStorageMinor({ spec, cluster }: Deps, signal: AbortSignal): Promise<number | undefined> {
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  const statuses = await Promise.all(
    controlPlanes.map((entry) =>
      cluster.talos(entry, (client) => client.etcdStatus({ signal })).catch(() => undefined),
    ),
  );
  const minors = statuses.flatMap((status) => /^3\.(\d+)/.exec(status?.storageVersion ?? '')?.slice(1, 2) ?? []);
  return minors.length === 0 ? undefined : Math.max(...minors.map(Number));
}
