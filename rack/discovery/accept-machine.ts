import { defineFault, faultFrom } from '../../core/fault.ts';
import type { Machine } from '../../core/machines/machine.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { addMachineEntry } from '../file/add-entry.ts';
import { loadRackFile } from '../file/load-rack-file.ts';
import type { RackFile } from '../file/parse-rack-file.ts';
import { type SourceFiles } from '../file/read-source-text.ts';
import { entriesOf } from '../machines/matching/resolve-machines.ts';
import { type EntryValues, renderEntry } from './render-entry.ts';

const machineUnseen = defineFault<{ mac: string }>('rack/machine-unseen', {
  kind: 'operator',
  exitCode: 4,
  title: ({ mac }) => `No machine with MAC address ${mac} has been seen`,
  state: () => 'The rack file was not changed.',
  remedy: () =>
    'rackwright get machines lists the known machines. Network-boot this one, or look for it with --address.',
});

const machineAlreadyListed = defineFault<{ mac: string; name: string }>('rack/machine-named', {
  kind: 'operator',
  exitCode: 4,
  title: ({ mac, name }) => `${mac} belongs to ${name}, which is already in the rack file`,
  state: () => 'The rack file was not changed.',
  remedy: ({ name }) => `Run rackwright describe machine ${name} for details.`,
});

const entryInvalid = defineFault<{ entry: readonly string[]; why: string }>('rack/entry-refused', {
  kind: 'operator',
  exitCode: 4,
  title: ({ entry, why }) => `The rack file would be invalid with this machine:\n${entry.join('\n')}\n${why}`,
  state: () => 'The rack file was not changed.',
  remedy: () =>
    'Supply the missing values with --disk, --address, --name, --role or --class, or edit the rack file by hand.',
});

export interface AcceptedMachine {
  readonly name: string;
  /** The lines added to the rack file. */
  readonly entry: readonly string[];
  /** The complete updated rack file. */
  readonly text: string;
}

interface Acceptance {
  readonly rackFile: RackFile;
  /** The current text of the rack file, and its directory. */
  readonly text: string;
  readonly directory: string;
  readonly seen: readonly Machine[];
  readonly mac: MacAddress;
  /** `name` defaults to the first free one. */
  readonly words: Partial<EntryValues>;
}

/**
 * Returns the rack file text with a discovered machine added and validated. Writes nothing. Faults:
 * `rack/machine-unseen`, `rack/machine-named`, `rack/entry-refused`.
 */
export async function acceptMachine(
  { rackFile, text, directory, seen, mac, words }: Acceptance,
  files: SourceFiles,
): Promise<AcceptedMachine> {
  const { file, spec } = rackFile;
  const machine = seen.find(({ macs }) => macs.includes(mac));
  if (machine === undefined) throw machineUnseen({ mac });
  const [known] = entriesOf(machine, spec);
  if (known !== undefined) throw machineAlreadyListed({ mac, name: known.name });
  const { name = freeName(spec.machines), role = words.class === undefined ? 'worker' : undefined } = words;
  const entry = renderEntry(machine, { ...words, name, role });
  const added = addMachineEntry(text, entry);
  if (added === undefined) throw entryInvalid({ entry, why: 'The machines key is not a block-style YAML list.' });
  try {
    await loadRackFile({ file, text: added, directory }, files, { allowsMissing: true });
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    throw entryInvalid({ entry, why: fault.message });
  }
  return { name, entry, text: added };
}

function freeName(machines: readonly { readonly name: string }[]): string {
  const names = new Set(machines.map(({ name }) => name));
  let number = machines.length + 1;
  while (names.has(`node-${number}`)) number += 1;
  return `node-${number}`;
}
