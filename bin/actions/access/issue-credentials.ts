import { dirname, resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import {
  accessFilesOf,
  ensureClockSynchronized,
  mergeIntoKubeconfig,
  writeKubeconfig,
  writeTalosconfig,
} from '../../../rack/index.ts';
import type { TalosRole } from '../../../talos/keys/client-files/talos-roles.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { userConfigPathOf } from '../../session/paths/state-paths.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface AccessFlags {
  readonly state?: string;
  readonly file?: string;
  readonly days: number;
  readonly despiteClock: boolean;
  readonly merge: boolean;
  readonly role?: readonly TalosRole[];
}

/** Issues a new client certificate and writes it to the requested talosconfig or kubeconfig. */
export const issueCredentials = (
  what: 'talosconfig' | 'kubeconfig',
  rackPath: string,
  flags: AccessFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(rackPath, flags, world);
    const { spec } = place.rackFile;
    const ownFile = flags.merge ? userConfigPathOf(what, world.env) : accessFilesOf(spec, place.directory)[what];
    const path = flags.file === undefined ? ownFile : resolve(world.workingDirectory, flags.file);
    if (!flags.despiteClock) await ensureClockSynchronized(world.host);
    const job = { spec, secrets: secretsAt(place, world), path, hours: flags.days * 24 };
    if (what === 'talosconfig') {
      await world.files.makeDirectory(dirname(path), 0o700);
      const context = await writeTalosconfig({ ...job, roles: flags.role ?? ['os:admin'] }, world);
      world.out.write(`${path} (context ${context})\n`);
    } else if (flags.merge) {
      const context = await mergeIntoKubeconfig(job, world);
      world.out.write(`${path} (context ${context})\n`);
    } else {
      await writeKubeconfig(job, world);
      world.out.write(`${path}\n`);
    }
    return 0;
  });
