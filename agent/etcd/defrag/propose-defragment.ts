import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { backupSite } from '../backup/backup-site.ts';
import { defragmentPlan, type EtcdFile } from './defragment-plan.ts';

/** An etcd that is full takes writes again. */
export async function proposeDefragment(
  rack: OpenRack,
  { approval }: { readonly approval: Approval },
): Promise<Proposal<'flags' | 'prompt'>> {
  const { cluster, options } = rack;
  const { spec } = options.rackFile;
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  const isLeading = await Promise.all(
    controlPlanes.map((entry) =>
      cluster
        .talos(entry, (client) => client.etcdStatus({ signal: options.stop }))
        .then(
          ({ leader, memberId }) => leader === memberId,
          // One that is silent has its turn when it is back, or is replaced.
          () => undefined,
        ),
    ),
  );
  const ordered = [false, true].flatMap((leads) => controlPlanes.filter((_, at) => isLeading[at] === leads));
  const members = ordered.map((entry) => fileOf(rack, entry));
  const plan = defragmentPlan({ backup: backupSite(rack), members, clock: rack.ports.clock });
  return proposeSteps(rack, plan, {
    machines: controlPlanes,
    approval,
    done: 'etcd takes writes again. If it is full again soon, something writes more than Kubernetes forgets: look for floods of events',
  });
}

const fileOf = ({ cluster }: OpenRack, entry: MachineSpec): EtcdFile => ({
  name: entry.name,
  status: (signal) => cluster.talos(entry, (client) => client.etcdStatus({ signal })),
  defragment: (signal) => cluster.talos(entry, (client) => client.etcdDefragment({ signal })),
  alarms: (signal) => cluster.talos(entry, (client) => client.etcdAlarms({ signal })),
  async disarm(signal) {
    await cluster.talos(entry, (client) => client.etcdDisarmAlarms({ signal }));
  },
});
