import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { resourceKinds as kinds } from '../../../talos/index.ts';
import { runIn } from './measure-command.ts';

/** The resources that `get machines` reads from a configured machine. */
const inventoryKinds = [
  kinds.systemInformations,
  kinds.linkStatuses,
  kinds.addressStatuses,
  kinds.disks,
  kinds.blockDevices,
  kinds.discoveredVolumes,
  kinds.systemDisks,
  kinds.machineStatuses,
  kinds.versions,
  kinds.processors,
  kinds.memoryModules,
  kinds.securityStates,
  kinds.extensionStatuses,
  kinds.bootedEntries,
];

/**
 * Reads those resources from all machines of the rack in `folder`, as a script would: talosctl takes one kind per call,
 * and reaches the machines through a control plane. Throws if a call fails.
 */
export async function readWithTalosctl(talosctl: string, folder: string): Promise<void> {
  const rack = parse(await readFile(join(folder, 'rack.yaml'), 'utf8')) as { machines: { address: string }[] };
  const nodes = rack.machines.map(({ address }) => address).join(',');
  for (const { type, namespace } of inventoryKinds) {
    const flags = ['--namespace', namespace, '--nodes', nodes, '--talosconfig', 'demo.talosconfig', '-o', 'json'];
    const { exitCode, err } = await runIn(folder, [talosctl, 'get', type, ...flags]);
    if (exitCode !== 0) throw new Error(`talosctl get ${type} exited with ${exitCode}: ${err.slice(0, 500)}`);
  }
}
