import type { ExitCode } from '../../core/fault.ts';
import type { RackOptions, RackPorts } from './open-rack.ts';
import { runOnRack } from './run-on-rack.ts';

/**
 * Serves network boots without writing to any machine: for an installed rack, a requested one-time network boot, or
 * unknown machines to inspect. Runs until interrupted and never throws.
 */
export const runServe = (options: RackOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, ({ pause }) => ({
    servesBoots: 'always',
    steps: async () => [],
    work: async ({ bootServer }) => {
      await bootServer.start();
      if (!pause.aborted) await new Promise((resolve) => pause.addEventListener('abort', resolve, { once: true }));
      return { kind: 'done', what: 'stopped serving network boots' };
    },
  }));
