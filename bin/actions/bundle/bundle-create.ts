import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ExitCode } from '../../../core/fault.ts';
import type { Entry } from '../../../core/oci-content.ts';
import { openBundle } from '../../../installer/bundle/archive/open-bundle.ts';
import { readKey } from '../../../installer/bundle/archive/signature.ts';
import { createBundle } from '../../../installer/bundle/create/create-bundle.ts';
import { fetchMissingFiles } from '../../../installer/fetch-missing-files.ts';
import { renderBytes } from '../../../ui/text/render-bytes.ts';
import { printDownloads } from '../../session/printing/print-downloads.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { showTransfer } from '../../session/printing/show-transfer.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { registryLogin } from '../../session/registry-login.ts';
import type { World } from '../../session/world.ts';
import { interruptible } from './interruptible.ts';

export interface CreateFlags {
  readonly since?: readonly string[];
  readonly talos?: readonly string[];
  readonly allPlatforms: boolean;
  readonly mirror?: string;
  readonly parallel?: number;
  readonly signKey?: string;
  readonly image?: string;
  readonly cache?: string;
}

/** The bundled program is one flat folder. Built from a checkout, this file is in dist/bin and that folder is dist/lib. */
const programFolder = (): string =>
  fileURLToPath(new URL('.', import.meta.url)).replace(/bin[/\\]actions[/\\]bundle[/\\]$/, 'lib');

export const bundleCreate = (file: string, rackPath: string, flags: CreateFlags, world: World): Promise<ExitCode> =>
  interruptible(world, async (signal) => {
    const at = (path: string) => resolve(world.workingDirectory, path);
    const place = await loadRack(rackPath, { needsState: false }, world);
    const key = flags.signKey === undefined ? undefined : await readKey(at(flags.signKey), 'private', world.files);
    const base: Entry[] = [];
    for (const path of flags.since ?? []) {
      const old = await openBundle(at(path), world.files);
      base.push(...old.entries);
      await old.close();
    }
    // A login in the environment is for one registry, so it is sent only to the mirror and not to every upstream host.
    const { RACKWRIGHT_REGISTRY_USER: _, ...withoutLogin } = world.env;
    const loginFor = (host: string) =>
      registryLogin(host, URL.parse(flags.mirror ?? '')?.host === host ? world : { ...world, env: withoutLogin });
    const program = programFolder();
    const options = {
      ...place,
      cacheDirectory: flags.cache === undefined ? place.cacheDirectory : at(flags.cache),
      path: at(file),
      releases: flags.talos ?? [],
      base,
      hasAllPlatforms: flags.allPlatforms,
      mirror: flags.mirror,
      parallel: flags.parallel ?? 6,
      key,
      installation: { program, image: flags.image && at(flags.image), nodeAgent: join(program, '../node-agent') },
      phase: (title: string) => showTransfer(world, title),
    };
    const emit = printDownloads((line) => printLines(world, [line]));
    await fetchMissingFiles({ ...options, emit, pause: signal, isForBundle: true }, world);
    const { entries, sizeBytes, omitted } = await createBundle(options, { ...world, loginFor }, signal);
    const left = omitted === 0 ? '' : `, without ${omitted} blobs of its base`;
    printLines(world, [`Wrote ${file}: ${entries} images, charts and files, ${renderBytes(sizeBytes)}${left}.`]);
    return 0;
  });
