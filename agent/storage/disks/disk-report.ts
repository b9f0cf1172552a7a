import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { plural } from '../../../core/values/plural.ts';
import type { NodeAgentClient } from '../node-agent/node-agent-client.ts';

/** The health of one disk, of a machine's memory, or of a node agent that did not respond. */
export interface DiskLine {
  readonly machine: string;
  /** `/dev/sda`, `array md0`, `memory`, `system` (the server itself), or `agent`. */
  readonly what: string;
  /** Talos does not report the serial of SATA and SAS disks. */
  readonly serial?: string | undefined;
  readonly wwid?: string | undefined;
  readonly model?: string | undefined;
  readonly temperatureCelsius?: number | undefined;
  readonly troubles: readonly string[];
}

/** Reports the disk and memory health of these machines, problems first. An unreachable machine is a problem. */
export async function readDiskReport(
  machines: readonly Pick<MachineSpec, 'name'>[],
  agent: Pick<NodeAgentClient, 'examine'>,
): Promise<readonly DiskLine[]> {
  const lines = await Promise.all(machines.map(({ name }) => linesOf(name, agent)));
  const isHealthy = ({ troubles: problems }: DiskLine) => Number(problems.length === 0);
  return lines.flat().toSorted((one, other) => isHealthy(one) - isHealthy(other));
}

async function linesOf(machine: string, agent: Pick<NodeAgentClient, 'examine'>): Promise<readonly DiskLine[]> {
  try {
    const { system, disks, groups, memory } = await agent.examine(machine);
    const { corrected = 0, uncorrected = 0 } = memory ?? {};
    const problems = [
      ...(uncorrected > 0 ? [`has ${plural(uncorrected, 'uncorrected error')} since boot`] : []),
      ...(corrected > 0 ? [`has ${plural(corrected, 'corrected error')} since boot`] : []),
    ];
    return [
      ...disks.map(({ path, ...disk }) => ({ machine, what: path, ...disk })),
      ...(system?.model === undefined ? [] : [{ machine, what: 'system', ...system, troubles: [] }]),
      ...groups.map((group) => ({ machine, ...group })),
      ...(problems.length === 0 ? [] : [{ machine, what: 'memory', troubles: problems }]),
    ];
  } catch (thrown) {
    const fault = faultFrom(thrown);
    // Other kinds of fault are not specific to this machine: they are configuration errors or bugs.
    if (fault.kind !== 'environment') throw fault;
    return [{ machine, what: 'agent', troubles: [fault.message] }];
  }
}
