import type { Disk } from '../../../core/machines/machine.ts';
import type { DiskName } from '../../../core/node-agent/protocol.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { readBlockUsage, type TalosClient } from '../../../talos/index.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';
import type { MachineDiskObservation } from './inspect-disks.ts';
import { planTalosWipe, type TalosWipe } from './plan-talos-wipe.ts';

type WipeClient = Pick<TalosClient, 'cosiList' | 'mountSources' | 'removeVolumeGroup' | 'destroyArray' | 'wipeDevices'>;

export interface DiskWiperDeps {
  readonly spec: RackSpec;
  readonly inspect: (entry: MachineSpec, signal: AbortSignal) => Promise<MachineDiskObservation>;
  readonly talos: <T>(entry: MachineSpec, use: (client: WipeClient) => Promise<T>) => Promise<T>;
  readonly agent: Pick<NodeAgentClient, 'inspect' | 'empty'>;
}

export interface DiskWiper extends Pick<NodeAgentClient, 'inspect' | 'empty'> {
  /** Whether the disks of this machine were refused only because the rack has no node agent. */
  lacksAgent(node: string): boolean;
}

type Plan = TalosWipe & { readonly devices: readonly string[] };

const refusal = (reasons: Partial<Plan>): Plan => ({
  disks: [],
  obstacles: [],
  unsupported: [],
  groups: [],
  arrays: [],
  devices: [],
  ...reasons,
});

const isNamed = (disk: { serial?: string | undefined; wwid?: string | undefined }, name: DiskName): boolean =>
  'serial' in name ? disk.serial === name.serial : disk.wwid === name.wwid;

/**
 * Inspects and wipes disks through the Talos API, or through the node agent where Talos does not suffice. The first
 * inspection of a machine decides for the whole run, because the two fingerprint contents differently.
 */
export function diskWiper({ spec, inspect, talos, agent }: DiskWiperDeps): DiskWiper {
  const usesAgent = new Map<string, boolean>();
  const withoutAgent = new Set<string>();

  /** Plans from a fresh reading and passes the plan to `use`, with the client that confirmed the disks' identities. */
  async function withPlan(
    node: string,
    names: readonly DiskName[],
    signal: AbortSignal = new AbortController().signal,
    use: (plan: Plan, client: WipeClient) => Promise<Plan> = async (plan) => plan,
  ): Promise<Plan> {
    const entry = ensureMachine(spec, node);
    const { talos: machine, linstor } = await inspect(entry, signal);
    const physical = machine.disks.filter(({ transport }) => transport !== undefined);
    const selected = names.flatMap((name) =>
      physical.filter((disk) => isNamed(disk, name)).map((disk) => ({ name, disk })),
    );
    const changed = refusal({ obstacles: ['the disks of the machine changed while they were inspected'] });
    if (selected.length !== names.length || selected.some(({ disk }) => disk.name === machine.systemDisk))
      return changed;

    // Talos recognises only about a dozen formats. LINSTOR, which asks lsblk, can confirm that a disk is blank.
    const isOnline = linstor?.nodes.some(({ name, connection }) => name === node && connection === 'ONLINE') === true;
    const isConfirmedBlank = ({ path }: Disk) =>
      isOnline ? linstor.free.some((one) => one.path === path) : spec.nodeAgent === undefined;
    const isDoubtful = (disk: Disk) =>
      disk.contents === undefined || (disk.contents.length === 0 && !isConfirmedBlank(disk));
    const doubtful = usesAgent.has(node) ? [] : selected.filter(({ disk }) => isDoubtful(disk));
    if (doubtful.length > 0)
      return refusal({
        unsupported: doubtful.map(({ disk }) => `${disk.path} may hold data that Talos does not recognise`),
      });

    const mayHavePool =
      spec.storage?.driver === 'local' || (linstor?.pools.some((pool) => pool.node === node) ?? false);
    return talos({ ...entry, address: machine.address }, async (client) => {
      const usage = await readBlockUsage(client, { signal });
      const isSame = selected.every(({ name, disk }) =>
        usage.disks.some((one) => one.name === disk.name && isNamed(one, name)),
      );
      if (!isSame) return changed;
      const plan = planTalosWipe({ selected, all: machine.disks, usage, mayHavePool });
      return use({ ...plan, devices: selected.map(({ disk }) => disk.name) }, client);
    });
  }

  const responseOf = ({ disks, obstacles, unsupported }: Plan) => ({
    disks,
    obstacles: [...obstacles, ...unsupported],
  });
  return {
    lacksAgent: (node) => withoutAgent.has(node),
    async inspect(node, names, signal) {
      if (usesAgent.get(node)) return agent.inspect(node, names, signal);
      const plan = await withPlan(node, names, signal);
      const needsAgent = plan.unsupported.length > 0;
      if (!usesAgent.has(node)) {
        if (needsAgent && spec.nodeAgent === undefined) {
          if (plan.obstacles.length === 0) withoutAgent.add(node);
        } else usesAgent.set(node, needsAgent);
      }
      return usesAgent.get(node) ? agent.inspect(node, names, signal) : responseOf(plan);
    },
    async empty(node, names, approved, signal) {
      if (usesAgent.get(node)) return agent.empty(node, names, approved, signal);
      const options = signal === undefined ? {} : { signal };
      const result = await withPlan(node, names, signal, async (plan, client) => {
        const unapproved = plan.disks.filter(({ marks }) => marks.some((mark) => !approved.includes(mark)));
        if (unapproved.length > 0)
          return refusal({ obstacles: unapproved.map(({ path }) => `${path} holds data that was not approved`) });
        if (responseOf(plan).obstacles.length > 0) return plan;
        for (const group of plan.groups) await client.removeVolumeGroup(group, options);
        for (const array of plan.arrays) await client.destroyArray(`/dev/${array}`, options);
        // Whole disks only, with Talos' own checks on: it opens each exclusively, which fails while any part is in use.
        await client.wipeDevices(
          plan.devices.map((name) => ({ name })),
          options,
        );
        return plan;
      });
      return responseOf(result);
    },
  };
}
