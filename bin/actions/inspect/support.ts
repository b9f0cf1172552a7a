import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { collectSupport } from '../../../agent/index.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { packTar } from '../../../pxe/index.ts';
import { ensureMachine } from '../../../rack/index.ts';
import { printable } from '../../../ui/index.ts';
import { buildCommit } from '../../build-commit.ts';
import { plainStyleOf, printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import type { World } from '../../session/world.ts';
import { statusJob } from './status.ts';

export interface SupportFlags {
  readonly state?: string;
  readonly out?: string;
  readonly machine?: readonly string[];
}

const archiveExists = defineFault<{ path: string }>('bin/archive-exists', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} already exists`,
  state: () => 'The file was not changed.',
  remedy: () => 'Choose another name with --out.',
});

/** Writes a support archive and prints its path. It takes no lock, so it can run alongside an operation. */
export const support = (
  rackPath: string,
  flags: SupportFlags & { readonly version: string },
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const job = await statusJob(rackPath, flags, world);
    const { spec } = job;
    const machines = [...new Set(flags.machine?.map((name) => ensureMachine(spec, name)) ?? spec.machines)];
    const time = world.clock.now().toISOString();
    const name = `${spec.name}-support-${time.replaceAll(/[-:]|\.\d+/g, '')}`;
    const path = resolve(world.workingDirectory, flags.out ?? `${name}.tar.gz`);
    if ((await world.files.mode(path)) !== undefined) throw archiveExists({ path });
    const { platform, arch, versions: runtime } = process;
    const versions = { rackwright: flags.version, commit: buildCommit, node: runtime.node, platform, arch, time };
    const otherSecrets = Object.entries(world.env).flatMap(([key, value = '']) =>
      /^(RACKWRIGHT|AWS)_.*(PASSWORD|SECRET|TOKEN)/.test(key) ? [value] : [],
    );
    const missing: string[] = [];
    const onMissing = (problem: string) => void missing.push(problem);
    const interrupt = new AbortController();
    const { signal } = interrupt;
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    try {
      await showProgress(world, 'Collecting logs', (onProgress) => {
        const files = collectSupport(
          { ...job, machines, versions, otherSecrets, onMissing, onProgress, signal },
          world,
        );
        return writeArchive(path, { folder: name, files }, world);
      });
    } catch (thrown) {
      if (signal.aborted) return 130;
      throw thrown;
    } finally {
      removeHandler();
    }
    for (const problem of missing) world.err.write(`not collected: ${printable(problem, plainStyleOf(world))}\n`);
    printLines(world, [path]);
    return missing.length === 0 ? 0 : 2;
  });

/** The archive appears under its name only once it is complete. */
async function writeArchive(
  path: string,
  { folder, files }: { readonly folder: string; readonly files: ReturnType<typeof collectSupport> },
  { largeFiles }: World,
): Promise<void> {
  async function* members() {
    for await (const [name, text] of files) {
      const bytes = Buffer.from(text);
      yield { name: `${folder}/${name}`, sizeBytes: bytes.length, content: [bytes] };
    }
  }
  const partial = `${path}.partial`;
  await largeFiles.remove(partial);
  const file = await largeFiles.append(partial, 0o600);
  try {
    try {
      await pipeline(packTar(members()), createGzip(), async (chunks: AsyncIterable<Uint8Array>) => {
        for await (const chunk of chunks) await file.write(chunk);
      });
    } finally {
      await file.close();
    }
    await largeFiles.rename(partial, path);
  } finally {
    await largeFiles.remove(partial);
  }
}
