import { join } from 'node:path';
import { faultFrom } from '../../../../core/fault.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import { readBootEntries } from '../../../../talos/index.ts';
import { cordonFailed } from '../../../disruption/cordon.ts';

/**
 * Saves the boot entries and kernel log of a machine whose upgrade failed, and resolves to the file's path. It also
 * cordons and annotates the node, so that operators on other computers see the failure.
 */
export type RecordFailure = (entry: MachineSpec, why: string) => Promise<string | undefined>;

/** Limit for the saved kernel log. A normal boot logs less. */
const maxLogBytes = 4_000_000;

export const failureRecorder =
  ({ ports, options, cluster }: Pick<OpenRack, 'ports' | 'options' | 'cluster'>): RecordFailure =>
  async (entry, why) => {
    if (options.readOnly) return undefined;
    const { stop: signal, stateDirectory, emit } = options;
    await cluster
      .kube((client) => cordonFailed(client, entry.name, why, signal))
      .catch((thrown: unknown) => {
        const reason = `Cannot mark node ${entry.name} as failed, so only this computer's journal records it: ${faultFrom(thrown).message}`;
        emit({ type: 'plan.doubted', reason });
      });
    const log = await cluster
      .talos(entry, async (client) => {
        const entries = await readBootEntries(client, { signal });
        const pieces: Uint8Array[] = [];
        let bytes = 0;
        for await (const piece of client.dmesg({}, { signal })) {
          pieces.push(piece);
          bytes += piece.length;
          if (bytes > maxLogBytes) break;
        }
        return `${JSON.stringify(entries)}\n\n${Buffer.concat(pieces).toString()}`;
      })
      .catch((thrown: unknown) => `Could not read the kernel log: ${faultFrom(thrown).message}\n`);
    const folder = join(stateDirectory, 'failed-upgrades');
    const at = ports.clock
      .now()
      .toISOString()
      .replaceAll(/[-:]|\.\d+/g, '');
    const path = join(folder, `${entry.name}-${at}.log`);
    await ports.files.makeDirectory(folder, 0o700);
    await ports.files.writeAtomically(path, `${why}\n\n${log}`, 0o600);
    emit({ type: 'file.written', path, what: `log of the failed upgrade of ${entry.name}` });
    return path;
  };
