import { runStorageRepair, type StorageRepair } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { StorageWipeFlags } from './storage-wipe.ts';

export interface StorageRepairFlags extends Omit<StorageWipeFlags, 'machine'>, Omit<StorageRepair, 'approval'> {}

export const storageRepair = (path: string, flags: StorageRepairFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: flags.dryRun }, world, (options, prompt) => {
    const { discard, giveUp, yes, confirm = [] } = flags;
    return runStorageRepair({ ...options, discard, giveUp, approval: { yes, confirm, prompt } }, world);
  });
