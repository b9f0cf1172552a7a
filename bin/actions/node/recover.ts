import { runRecover } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { onRack } from '../../session/rack/on-rack.ts';
import { addWishOf, type NodeAddFlags } from './node-add.ts';

export const recover = (
  path: string,
  flags: NodeAddFlags & { readonly case?: string; readonly offlineVolumes?: string },
  { world, typed }: Cli,
): Promise<ExitCode> =>
  onRack({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, ask) =>
    runRecover({ ...options, ...addWishOf(flags, ask), kind: flags.case, offlineBecause: flags.offlineVolumes }, world),
  );
