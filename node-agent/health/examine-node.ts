import type { SystemInfo } from '../../core/machines/system-info.ts';
import type { Replica } from '../../core/storage/replica.ts';
import { seconds } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import type { LogicalVolume } from '../reading/parse-lvm.ts';
import { readNode } from '../reading/read-node.ts';
import { examineGroups, type GroupHealth } from './examine-groups.ts';
import { type DiskHealth, parseSmart } from './parse-smart.ts';

/** Hardware and storage health that the Talos API does not expose. */
export interface NodeHealth {
  readonly system?: SystemInfo | undefined;
  readonly disks: readonly (DiskHealth & { readonly wwid?: string })[];
  /** Error counts since boot. Absent if the kernel has no EDAC counters. */
  readonly memory?: { readonly corrected: number; readonly uncorrected: number };
  /** LVM thin pools. A full pool blocks all writes. */
  readonly thinPools: readonly LogicalVolume[];
  readonly groups: readonly GroupHealth[];
  readonly replicas: readonly Replica[];
}

/** Reports the health of a node's disks, memory and pools. Fault `node/unread`. */
export async function examineNode(host: NodeHost): Promise<NodeHealth> {
  const reading = await readNode(host);
  const { disks, logical, replicas } = reading;
  const health: (DiskHealth & { wwid?: string })[] = [];
  for (const { path, wwid } of disks) {
    const { output } = await host.run('smartctl', ['--json', '--all', path], seconds(30));
    health.push({ ...parseSmart(path, output), ...(wwid === undefined ? {} : { wwid }) });
  }
  const memory = await readMemoryErrors(host);
  return {
    system: await host.readSystemInfo?.(),
    disks: health,
    ...(memory === undefined ? {} : { memory }),
    thinPools: logical.filter(({ metadataPercent }) => metadataPercent !== undefined),
    groups: await examineGroups(host, reading),
    replicas,
  };
}

/** Sums the EDAC error counts of all memory controllers. */
async function readMemoryErrors(host: NodeHost): Promise<NodeHealth['memory']> {
  const total = { corrected: 0, uncorrected: 0 };
  for (let controller = 0; ; controller++) {
    const folder = `/sys/devices/system/edac/mc/mc${controller}`;
    const [corrected, uncorrected] = await Promise.all([
      host.readText(`${folder}/ce_count`),
      host.readText(`${folder}/ue_count`),
    ]);
    if (corrected === undefined) return controller === 0 ? undefined : total;
    total.corrected += Number(corrected);
    total.uncorrected += Number(uncorrected ?? 0);
  }
}
