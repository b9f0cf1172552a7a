import { resolve } from 'node:path';
import type { ExitCode } from '../../../core/fault.ts';
import type { BundleServer } from '../../../core/oci-content.ts';
import { notAirGapped } from '../../../installer/bundle/bundle-faults.ts';
import { ownAddressIn, withBundles } from '../../../installer/bundle/serve/with-bundles.ts';
import { parseRackFile } from '../../../rack/file/parse-rack-file.ts';
import { withAirGap } from '../../../rack/file/with-air-gap.ts';
import type { RackOptions } from '../../../rack/index.ts';
import { ProgressLine } from '../printing/progress-line.ts';
import { showTransfer } from '../printing/show-transfer.ts';
import type { World } from '../world.ts';

/** Runs a command while bundles are served. `addsKey`: the command may add `airGap` to a rack file that lacks it. */
export async function serveBundles(
  { paths, addsKey }: { readonly paths: readonly string[]; readonly addsKey: boolean },
  given: RackOptions,
  world: World,
  run: (options: RackOptions) => Promise<ExitCode>,
): Promise<ExitCode> {
  const options = addsKey && given.rackFile.spec.airGap === undefined ? await withAirGapKey(given, world) : given;
  const line = ProgressLine.of(world);
  const activity = line?.activity;
  const files = paths.map((path) => resolve(world.workingDirectory, path));
  const runWith = (bundle: BundleServer) => {
    if (line !== undefined) line.activity = activity;
    return run({ ...options, bundle });
  };
  const onVerified = showTransfer(world, 'Verifying the bundle');
  return withBundles(files, { ...options, onVerified }, world, runWith).catch((thrown: unknown) => {
    if (thrown !== options.pause.reason) throw thrown;
    options.emit({ type: 'run.finished', outcome: 'interrupted', exitCode: 130, next: options.resumeCommand });
    return 130;
  });
}

/**
 * Makes the rack air-gapped, with this computer's address. The key is appended to the rack file once there is a plan,
 * because every later command has to render the same machine configs.
 */
async function withAirGapKey(options: RackOptions, { network, files, workingDirectory }: World): Promise<RackOptions> {
  const { file, spec } = options.rackFile;
  const [address, path] = [ownAddressIn(spec, network), resolve(workingDirectory, file)];
  const refusal = notAirGapped({ file, address: address ?? 'ADDRESS' });
  if (address === undefined) throw refusal;
  const text = `${(await files.readText(path))?.trimEnd() ?? ''}\n\nairGap:\n  address: ${address}\n`;
  try {
    parseRackFile(file, text);
  } catch {
    throw refusal;
  }
  let isWritten = options.readOnly;
  return {
    ...options,
    rackFile: withAirGap({ ...options.rackFile, spec: { ...spec, airGap: { address } } }),
    async validatePlan() {
      if (isWritten) return;
      await files.writeAtomically(path, text, (await files.mode(path)) ?? 0o644);
      isWritten = true;
      options.emit({ type: 'file.written', path, what: 'The rack file with airGap' });
    },
  };
}
