import { Argument } from 'commander';
import type { DemoFlags, DemoName } from '../demo/run-demo.ts';
import type { AddCommand } from '../session/cli.ts';

/** `rackwright demo`: runs the real commands against a simulated rack. */
export const addDemoCommand: AddCommand = (program, { world, end }) => {
  program
    .command('demo')
    .description('Install, upgrade or recover a simulated rack on loopback; needs no hardware or root')
    .addArgument(
      new Argument('[scenario]', 'what to show').choices(['install', 'upgrade', 'recover']).default('install'),
    )
    .option('--keep', 'keep the rack running afterwards, to try other commands from a second terminal', false)
    .option('--json', 'print events as JSON lines, and do not prompt', false)
    .action(async (name: DemoName, flags: DemoFlags) => {
      const { runDemo } = await import('../demo/run-demo.ts');
      end(await runDemo(name, flags, world));
    });
};
