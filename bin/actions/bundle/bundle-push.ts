import { join, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { ExitCode } from '../../../core/fault.ts';
import { parseName } from '../../../installer/bundle/content.ts';
import { pushBundle } from '../../../installer/bundle/push-bundle.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { showTransfer } from '../../session/printing/show-transfer.ts';
import { registryLogin } from '../../session/registry-login.ts';
import type { World } from '../../session/world.ts';
import { type VerifyFlags, withVerified } from './bundle-verify.ts';

export interface PushFlags extends VerifyFlags {
  readonly insecure: boolean;
  readonly keepHosts: boolean;
  readonly files?: string;
}

export const bundlePush = (file: string, url: string, flags: PushFlags, world: World): Promise<ExitCode> =>
  withVerified(file, flags, world, async (bundle, signal) => {
    for (const { name, blobs } of flags.files === undefined ? [] : bundle.entries) {
      const [, title] = /^(?:files|local)\/(?:.*\/)?(\w[\w.-]*)$/.exec(parseName(name).repository) ?? [];
      const blob = blobs.at(-1);
      if (
        !name.startsWith('rackwright.invalid/') ||
        title === undefined ||
        blob === undefined ||
        !bundle.has(blob.digest)
      )
        continue;
      const folder = resolve(world.workingDirectory, flags.files ?? '');
      await world.files.makeDirectory(folder, 0o755);
      await world.files.writeAtomically(
        join(folder, title),
        await buffer(bundle.stream(blob.digest, 0, blob.size)),
        0o644,
      );
    }
    const onPushed = (name: string, result: string) =>
      printLines(world, [
        `${name}: ${result === 'reduced' ? 'pushed with only the bundled platforms, under a new digest' : result}`,
      ]);
    const push = {
      url,
      insecure: flags.insecure,
      keepsHosts: flags.keepHosts,
      login: await registryLogin(url, world),
      onPushed,
    };
    showTransfer(world, 'Pushing');
    await pushBundle(bundle, push, world.openHttp, signal);
  });
