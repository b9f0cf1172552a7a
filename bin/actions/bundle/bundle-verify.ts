import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import { type Bundle, openBundle } from '../../../installer/bundle/archive/open-bundle.ts';
import { readKey } from '../../../installer/bundle/archive/signature.ts';
import { verifyBundle } from '../../../installer/bundle/archive/verify-bundle.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { showTransfer } from '../../session/printing/show-transfer.ts';
import type { World } from '../../session/world.ts';
import { interruptible } from './interruptible.ts';

export interface VerifyFlags {
  readonly key?: string;
}

/** Runs a command on a bundle once it is verified. */
export const withVerified = (
  file: string,
  flags: VerifyFlags,
  world: World,
  use: (bundle: Bundle, signal: AbortSignal) => Promise<void> | void,
): Promise<ExitCode> =>
  interruptible(world, async (signal) => {
    const at = (path: string) => resolve(world.workingDirectory, path);
    const key = flags.key === undefined ? undefined : await readKey(at(flags.key), 'public', world.files);
    const bundle = await openBundle(at(file), world.files);
    try {
      await verifyBundle(bundle, { key, signal, onBytes: showTransfer(world, 'Verifying') });
      await use(bundle, signal);
      return 0;
    } finally {
      await bundle.close();
    }
  });

export const bundleVerify = (file: string, flags: VerifyFlags, world: World): Promise<ExitCode> =>
  withVerified(file, flags, world, ({ entries, signature, facts: { omitted } }) => {
    const unchecked = signature === undefined ? 'It is not signed.' : 'Its signature was not checked: pass --key.';
    printLines(world, [
      `${file}: ${entries.length} images, charts and files match their digests.`,
      flags.key === undefined ? unchecked : `It is signed with ${flags.key}.`,
      ...(omitted.length === 0 ? [] : [`It needs its base bundle for ${omitted.length} blobs.`]),
    ]);
  });
