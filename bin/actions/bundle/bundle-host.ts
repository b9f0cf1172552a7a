import type { ExitCode } from '../../../core/fault.ts';
import { runReplica } from '../../../installer/bundle/rack-registry/run-replica.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import type { World } from '../../session/world.ts';
import { interruptible } from './interruptible.ts';

export interface HostFlags {
  readonly data: string;
  readonly port: number;
  readonly signer: string;
  readonly peer?: readonly string[];
  readonly sntp: boolean;
}

export const bundleHost = ({ data, port, signer, peer = [], sntp }: HostFlags, world: World): Promise<ExitCode> =>
  interruptible(world, async (signal) => {
    const log = (line: string) => printLines(world, [line]);
    const at = { address: '0.0.0.0', port };
    await runReplica({ directory: data, signer, peers: peer, log, at, servesTime: sntp }, world, signal);
    return 0;
  });
