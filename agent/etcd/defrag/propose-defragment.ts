import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { backupDeps } from '../backup/backup-deps.ts';
import { type DefragmentMember, defragmentPlan } from './defragment-plan.ts';

/** Proposes defragmenting a full etcd so that it accepts writes again. */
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
          // Skip an unreachable member: it is defragmented once it is back, or else replaced.
          (thrown: unknown) => {
            const reason = `etcd on ${entry.name} is not defragmented: ${faultFrom(thrown).message}`;
            options.emit({ type: 'plan.doubted', reason });
            return undefined;
          },
        ),
    ),
  );
  const ordered = [false, true].flatMap((leads) => controlPlanes.filter((_, at) => isLeading[at] === leads));
  const members = ordered.map((entry) => defragmentMemberOf(rack, entry));
  const plan = defragmentPlan({ backup: backupDeps(rack), members, clock: rack.ports.clock });
  return proposeSteps(rack, plan, {
    machines: controlPlanes,
    approval,
    done: 'etcd accepts writes again. If it fills up again soon, objects are being created faster than they are deleted: check for floods of events',
  });
}

const defragmentMemberOf = ({ cluster }: OpenRack, entry: MachineSpec): DefragmentMember => ({
  name: entry.name,
  status: (signal) => cluster.talos(entry, (client) => client.etcdStatus({ signal })),
  defragment: (signal) => cluster.talos(entry, (client) => client.etcdDefragment({ signal })),
  alarms: (signal) => cluster.talos(entry, (client) => client.etcdAlarms({ signal })),
  async disarm(signal) {
    await cluster.talos(entry, (client) => client.etcdDisarmAlarms({ signal }));
  },
});
