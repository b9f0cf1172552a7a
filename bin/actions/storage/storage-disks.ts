import { type DiskLine, nodeAgentClient, readDiskReport } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { temporaryKubeconfig } from '../../../rack/access/temporary-kubeconfig.ts';
import { accessFilesOf, clusterAccess, ensureMachine } from '../../../rack/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { TalosconfigFlags } from '../../session/talosconfig-options.ts';
import type { World } from '../../session/world.ts';

export interface StorageDisksFlags extends TalosconfigFlags {
  readonly output: ListOutput;
  readonly machine?: readonly string[];
}

export const storageDisks = (
  path: string,
  { output, machine: names = [], ...flags }: StorageDisksFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadCluster(path, flags, world);
    const { spec } = place.rackFile;
    const accessFiles = accessFilesOf(spec, place.directory);
    const secrets = secretsAt(place, world);
    const fallback = temporaryKubeconfig(spec, secrets, world);
    const { kube } = clusterAccess({ spec, secrets, accessFiles, files: world.files, fallback });
    const machines = names.length === 0 ? spec.machines : names.map((name) => ensureMachine(spec, name));
    const items = await readDiskReport(machines, nodeAgentClient(spec, kube, world.clock));
    const columns = [
      { head: 'MACHINE', cell: ({ machine }: DiskLine) => machine },
      { head: 'DEVICE', cell: ({ what }: DiskLine) => what },
      { head: 'SERIAL', cell: ({ serial = '' }: DiskLine) => serial },
      { head: 'WWID', cell: ({ wwid = '' }: DiskLine) => wwid },
      { head: 'MODEL', cell: ({ model = '' }: DiskLine) => model },
      { head: 'TEMP (C)', cell: ({ temperatureCelsius }: DiskLine) => String(temperatureCelsius ?? '') },
      { head: 'PROBLEM', cell: ({ troubles }: DiskLine) => troubles.join('; ') },
    ];
    const nameOf = ({ machine, what }: DiskLine) => `${machine}${what.startsWith('/') ? what : `/${what}`}`;
    await printListing({ kind: 'DiskList', items, nameOf, columns }, output, world);
    return items.some(({ troubles }) => troubles.length > 0) ? 2 : 0;
  });
