import type { RackPowerFlags } from '../../actions/power/rack-power.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collectGate } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';
import { withOutageOption } from '../../session/rack/rack-flags.ts';
import { withPlanOptions } from '../node/node-command.ts';

/** `rackwright rack off|on`: powers a whole rack off or on in dependency order. */
export const addRackCommand: AddCommand = (program, cli) => {
  const rack = program.command('rack').description('Shut down or start up a whole rack');
  for (const [direction, description] of powerActions)
    withPlanOptions(direction === 'off' ? withOutageOption(rack.command(direction)) : rack.command(direction))
      .argument('[rack-file]', 'path to the rack file', defaultRackFile)
      .description(description)
      .option('--override <gate=reason>', 'override a gate, with a reason (repeatable)', collectGate)
      .action(async (path: string, flags: RackPowerFlags) => {
        const { rackPower } = await import('../../actions/power/rack-power.ts');
        cli.end(await rackPower(direction, path, flags, cli));
      });
};

const powerActions = [
  ['off', 'Back up etcd, release all volumes, and power off the workers, then the control planes'],
  ['on', 'Power on the control planes, then the workers, and uncordon nodes once they are back'],
] as const;
