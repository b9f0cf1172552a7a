import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeWorld } from '../../../bin/node-world.ts';
import { runCli } from '../../../bin/run-cli.ts';
import type { Clock } from '../../../core/ports.ts';
import type { Pull, PullScenario } from '../../../simulator/images/pull-scenario.ts';
import { chartFacts } from '../../catalog/chart-facts.ts';
import { CliWorld } from '../../fakes/cli-world.ts';

/**
 * Makes a simulated rack pull over HTTP. A static pod runs the real command with the arguments in its manifest, on the
 * node's address and with a directory of its own. A release runs the images that its real chart was seen to name.
 */
export function realPulls(clockOf: () => Clock): PullScenario & AsyncDisposable & { readonly log: Pull[] } {
  const [log, root, folders] = [
    [] as Pull[],
    mkdtempSync(join(tmpdir(), 'rackwright-nodes-')),
    new WeakMap<object, string>(),
  ];
  return {
    log,
    record: (pull) => void log.push(pull),
    imagesOfRelease: (name) => chartFacts(name).images,
    async runStaticPod(args, { address, disk }, signal) {
      const folder = folders.get(disk) ?? mkdtempSync(join(root, 'ephemeral-'));
      folders.set(disk, folder);
      const { files, largeFiles, openHttp, network } = nodeWorld;
      const world = Object.assign(new CliWorld(), {
        files,
        largeFiles,
        openHttp,
        clock: clockOf(),
        host: { freeBytes: async () => 2 ** 40 },
        network: {
          serveHttp: (...[at, answer]: Parameters<typeof network.serveHttp>) =>
            network.serveHttp({ ...at, address }, answer),
          openUdp: (options: Parameters<typeof network.openUdp>[0]) => network.openUdp({ ...options, address }),
        },
        onInterrupt(stop: () => void) {
          if (signal.aborted) stop();
          signal.addEventListener('abort', stop);
          return () => signal.removeEventListener('abort', stop);
        },
      });
      const exitCode = await runCli(
        args.map((arg) => arg.replace(/^--data=.*/, `--data=${folder}`)),
        world,
      );
      if (exitCode !== 0 && !signal.aborted) throw new Error(`the static pod on ${address} failed: ${world.said.err}`);
    },
    [Symbol.asyncDispose]: () => rm(root, { recursive: true, force: true }),
  };
}
