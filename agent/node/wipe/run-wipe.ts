import type { ExitCode } from '../../../core/fault.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { discoveryPlan } from '../../../rack/discovery/discovery-plan.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate, type Proposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { serveBeforeWipe, serveIfAbsent } from '../../../rack/run/serve-network-boot.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { connectTalos, pinTalos } from '../../../talos/index.ts';
import { type OldDisk, oldDiskOf, wipeMachine } from './wipe-machine.ts';

export interface WipeOptions extends RackOptions {
  /** The machine's name in the rack file. */
  readonly machine: string;
  readonly approval: Approval;
  readonly discoveryTimeout: Millis;
}

/** Wipes an old Talos install from a machine in maintenance mode, which otherwise skips the install. Never throws. */
export const runWipe = (options: WipeOptions, ports: RackPorts): Promise<ExitCode> => runOnRack(options, ports, wipe);

const wipe = (options: WipeOptions): RackJob =>
  operate({
    steps: async (rack) => [stepFor(rack, options, undefined)],
    propose: (rack) => proposeWipe(rack, options),
  });

/** Proposes wiping one machine's old Talos install, showing the disk. The plan is empty if there is none. */
export async function proposeWipe(
  rack: OpenRack,
  options: WipeOptions,
): Promise<Proposal<string> | { readonly early: RunOutcome }> {
  const { memory, watch } = rack;
  const { rackFile, machine: name, approval, stop } = options;
  const entry = ensureMachine(rackFile.spec, name);
  await serveIfAbsent(rack, entry);
  const isInProgress = () => true;
  const discovery = discoveryPlan({ ...rackFile, ...watch, isInProgress, timeout: options.discoveryTimeout });
  const early = outcomeOf(await rack.execute(discovery.filter(({ machine }) => machine === name)));
  if (early !== undefined) return { early };

  const observation = await machineFinder({ spec: rackFile.spec, ...watch })(entry, stop);
  const old = oldDiskOf(name, observation);
  const plan = old === undefined && !observation.holdsMeta ? [] : [stepFor(rack, options, old)];
  const disks = new Map(old === undefined ? [] : [[name, old]]);
  const spec = { ...rackFile.spec, machines: [entry] };
  const view = await viewPlan({ spec, rack: watch.rack(), disks, checks: [], blocked: new Map() }, plan);
  // An unfinished install by Rackwright holds no user data, so the name does not have to be typed.
  const losing = old === undefined || memory.unfinishedDisk(name) === old.id ? [] : [name];
  return {
    view,
    ensureReady: () => serveBeforeWipe(rack),
    assumed: 'a dry run',
    plan: () => plan,
    approve: async () =>
      old === undefined ? 'not needed: the disk is already empty' : requestApproval(view, losing, approval),
    done: `${name} is in maintenance mode with no old Talos install, and can be installed`,
  };
}

function stepFor({ memory, watch }: OpenRack, { rackFile, machine }: WipeOptions, old: OldDisk | undefined) {
  const { spec } = rackFile;
  return wipeMachine({
    entry: ensureMachine(spec, machine),
    approved: old?.id,
    find: machineFinder({ spec, ...watch }),
    async wipe({ address, fingerprint = '' }, { disk, id }, signal) {
      await memory.recordDiskLayout(machine, disk, id);
      // Record this before the wipe: with an empty disk, the machine can only boot from the network.
      await memory.forgetInstall(machine, `${machine} is wiped`);
      const client = connectTalos({ address, pinned: await pinTalos({ address }, fingerprint, { signal }) });
      // Skip the volume check: the running Talos holds any disk that has a META partition.
      const device = { name: disk.name, skipVolumeCheck: true };
      await client.wipeDevices([device], { signal }).finally(() => client.close());
    },
  });
}
