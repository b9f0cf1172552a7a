import { type ExitCode, faultFrom } from '../../core/fault.ts';
import type { Machine } from '../../core/machines/machine.ts';
import { type Millis, millis } from '../../core/values/millis.ts';
import { plural } from '../../core/values/plural.ts';
import { parseRackFile } from '../file/parse-rack-file.ts';
import type { OpenRack, RackOptions, RackPorts } from '../run/open-rack.ts';
import { runOnRack } from '../run/run-on-rack.ts';
import type { RunOutcome } from '../run/run-outcome.ts';
import { renderStarter, type Starter } from './render-starter.ts';

export interface DiscoverOptions extends RackOptions {
  /** How long to wait for machines. By default, until interrupted. */
  readonly span?: Millis;
  /** Where to write the rack file, and its name as the operator typed it. */
  readonly rackFilePath: string;
  readonly rackFileName: string;
  /** The values that the operator supplied up front. */
  readonly starter: Omit<Starter, 'machines'>;
  /** Receives the discovered machines instead of a rack file being written. */
  readonly keep?: ((machines: readonly Machine[]) => Promise<void>) | undefined;
}

/**
 * Boots Talos on every machine that network-boots, then writes a rack file for them. Writes to no machine and never
 * throws.
 */
export const runDiscover = (options: DiscoverOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack({ ...options, readOnly: true, discoverFor: millis(Infinity) }, ports, () => ({
    steps: async () => [],
    work: async (open) => {
      await open.ports.clock.sleep(options.span ?? millis(Infinity), options.pause);
      return writeStarter(open, options);
    },
  }));

async function writeStarter({ watch, ports }: OpenRack, options: DiscoverOptions): Promise<RunOutcome> {
  const { emit, starter } = options;
  // A machine known only from earlier runs may have moved to another network.
  const machines = [...watch.rack().machines.values()].filter(wasSeenInThisRun);
  if (machines.length === 0)
    return {
      kind: 'done',
      what: 'no machines found',
      next: `rackwright doctor boot --interface ${options.rackFile.spec.network.interface}`,
    };
  const found = `${plural(machines.length, 'machine')} found`;
  if (options.keep !== undefined) return options.keep(machines).then(() => ({ kind: 'done', what: found }));
  const text = renderStarter({ ...starter, machines });
  // The file may have been created while discovery ran, and existing files are never overwritten.
  const ending = (await ports.files.mode(options.rackFilePath)) === undefined ? '' : `.${ports.clock.now().getTime()}`;
  const rackFileName = options.rackFileName + ending;
  const path = options.rackFilePath + ending;
  await ports.files.writeAtomically(path, text, 0o644);
  emit({ type: 'file.written', path, what: 'starter rack file' });
  const unread = machines.filter(({ talos }) => talos === undefined).length;
  const open = countPlaceholders(text);
  const what = [
    found,
    ...(unread === 0 ? [] : [`${unread} not inspected yet`]),
    ...(open === 0 ? [] : [`fill in ${plural(open, 'CHANGE-ME or empty value')} in ${rackFileName}`]),
  ];
  return { kind: 'done', what: what.join('; '), next: `rackwright plan install ${rackFileName}` };
}

/** Counts the lines that fail validation until the operator fills them in. */
function countPlaceholders(text: string): number {
  try {
    parseRackFile('', text);
    return 0;
  } catch (thrown) {
    return new Set(faultFrom(thrown).places.map(({ line }) => line)).size;
  }
}

const wasSeenInThisRun = ({ talos, boot }: Machine) => talos !== undefined || boot !== undefined;
