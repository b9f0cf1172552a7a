import type { NodeAddFlags } from '../../actions/node/node-add.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, parseReason } from '../../session/parse-options.ts';
import { bundleOption } from '../../session/rack/bundle-option.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withFingerprintOption, withOutageOption } from '../../session/rack/rack-flags.ts';
import { withPlanOptions } from './node-command.ts';

/** `rackwright recover`: diagnoses and repairs a broken cluster. */
export const addRecoverCommand: AddCommand = (program, cli) => {
  withPlanOptions(withOutageOption(withFingerprintOption(program.command('recover'))))
    .description('Diagnose a broken cluster, show the evidence, and repair the most severe problem after confirmation')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(bundleOption())
    .option('--case <kind>', 'repair only this case, e.g. worker-dead, even if a more severe one exists')
    .option('--offline-volumes <reason>', 'accept that volumes are unavailable while a machine reboots', parseReason)
    .option('--override <check=reason>', 'override a failed check or gate, with a reason (repeatable)', collect)
    .action(async (path: string, flags: NodeAddFlags) => {
      const { recover } = await import('../../actions/node/recover.ts');
      cli.end(await recover(path, flags, cli));
    });
};
