import { once } from 'node:events';
import type { ExitCode } from '../../../core/fault.ts';
import type { Endpoint } from '../../../core/ports.ts';
import { serveBundle } from '../../../installer/bundle/serve/serve-bundle.ts';
import { serveTime } from '../../../installer/bundle/serve/serve-time.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { ProgressLine } from '../../session/printing/progress-line.ts';
import type { World } from '../../session/world.ts';
import { type VerifyFlags, withVerified } from './bundle-verify.ts';

export interface ServeFlags extends VerifyFlags {
  readonly listen: Endpoint;
  readonly sntp: boolean;
}

export const bundleServe = (file: string, flags: ServeFlags, world: World): Promise<ExitCode> =>
  withVerified(file, flags, world, async (bundle, signal) => {
    const server = await serveBundle(bundle, flags.listen, world.network);
    try {
      const time = flags.sntp ? await serveTime(flags.listen.address, world) : undefined;
      printLines(world, [
        `Serving ${file} at http://${server.local.address}:${server.local.port}. Press Ctrl-C to stop.`,
      ]);
      ProgressLine.of(world)?.close();
      if (!signal.aborted) await once(signal, 'abort');
      await time?.close();
    } finally {
      await server.close();
    }
  });
