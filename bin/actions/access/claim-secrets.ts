import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { noSecrets } from '../../../rack/index.ts';
import { claimState } from '../../../rack/memory/ensure-same-cluster.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { ensureStateFormat } from '../../session/paths/state-format.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';
import type { SecretsFlags } from './secrets.ts';

/** Lifts `installer/other-cluster` for a rack file, and prints the state directory. */
export const claimSecrets = (rackPath: string, flags: SecretsFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { files, workingDirectory } = world;
    const place = await loadRack(rackPath, { ...flags, needsState: false }, world);
    const { stateDirectory, rackFile } = place;
    if ((await files.mode(stateDirectory)) === undefined)
      throw noSecrets({ rack: rackFile.spec.name, path: secretsAt(place, world).path });
    await ensureStateFormat(stateDirectory, files);
    await claimState(rackFile.spec, { rackFile: resolve(workingDirectory, rackPath), stateDirectory }, files);
    printLines(world, [stateDirectory]);
    return 0;
  });
