import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { NodeAgent } from '../node-agent/node-agent.ts';

/** A disk as it speaks of itself; or the memory of a machine, or a machine whose agent said nothing. */
export interface DiskLine {
  readonly machine: string;
  /** `/dev/sda`, `array md0`, `memory`, or `agent`. */
  readonly what: string;
  /** Talos does not tell that of SATA and SAS disks. */
  readonly serial?: string | undefined;
  readonly wwid?: string | undefined;
  readonly model?: string | undefined;
  readonly temperatureCelsius?: number | undefined;
  readonly troubles: readonly string[];
}

/** How well the disks and the memory of these machines are, what is in trouble first. A machine that does not answer is a trouble. */
export async function readDiskReport(
  machines: readonly Pick<MachineSpec, 'name'>[],
  agent: Pick<NodeAgent, 'examine'>,
): Promise<readonly DiskLine[]> {
  const lines = await Promise.all(machines.map(({ name }) => linesOf(name, agent)));
  const isWell = ({ troubles }: DiskLine) => Number(troubles.length === 0);
  return lines.flat().toSorted((one, other) => isWell(one) - isWell(other));
}

async function linesOf(machine: string, agent: Pick<NodeAgent, 'examine'>): Promise<readonly DiskLine[]> {
  try {
    const { disks, groups, memory } = await agent.examine(machine);
    const { corrected = 0, uncorrected = 0 } = memory ?? {};
    const troubles = [
      ...(uncorrected > 0 ? [`has lost data ${uncorrected} times`] : []),
      ...(corrected > 0 ? [`has corrected ${corrected} errors since the machine was started`] : []),
    ];
    return [
      ...disks.map(({ path, ...disk }) => ({ machine, what: path, ...disk })),
      ...groups.map((group) => ({ machine, ...group })),
      ...(troubles.length === 0 ? [] : [{ machine, what: 'memory', troubles }]),
    ];
  } catch (thrown) {
    const fault = faultFrom(thrown);
    // It would be the same for each machine, or for a reason of ours.
    if (fault.kind !== 'environment') throw fault;
    return [{ machine, what: 'agent', troubles: [fault.message] }];
  }
}
