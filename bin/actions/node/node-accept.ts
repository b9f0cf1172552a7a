import { resolve } from 'node:path';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { Journal } from '../../../core/journal/journal.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { acceptMachine, rackMemory, readSeenMachines } from '../../../rack/index.ts';
import { printable } from '../../../ui/index.ts';
import { racklessStateName, stateDirectoryOf } from '../../session/paths/state-paths.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { promptYesNo } from '../../session/prompt-yes-no.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface AcceptFlags {
  readonly name?: string;
  readonly role?: string;
  readonly class?: string;
  readonly address?: string;
  readonly disk?: string;
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly state?: string;
}

const entryNotApproved = defineFault<{ path: string }>('bin/entry-not-approved', {
  kind: 'operator',
  exitCode: 3,
  title: () => 'The new rack file entry was not approved',
  state: ({ path }) => `${path} was not changed.`,
  remedy: () => 'Run the command again and confirm, or pass --yes when running non-interactively.',
});

const rackFileChanged = defineFault<{ path: string }>('bin/rack-file-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path }) => `${path} was modified after it was read`,
  state: () => 'The other change was kept, and the new machine was not added.',
  remedy: () => 'Run the same command again.',
});

export const nodeAccept = (path: string, mac: MacAddress, flags: AcceptFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { files, workingDirectory, env, out, clock } = world;
    const file = resolve(workingDirectory, path);
    const place = await loadRack(path, flags, world);
    const text = (await files.readText(file)) ?? '';
    // Include machines that were discovered before the rack file existed.
    const seen = await readSeenMachines([place.stateDirectory, stateDirectoryOf(racklessStateName, env)], files);
    const accepted = await acceptMachine({ ...place, text, seen, mac, words: flags }, files);
    const shown = accepted.entry.map((line) => printable(line, plainStyleOf(world)));
    out.write(`Entry to add to ${path}:\n\n${shown.join('\n')}\n\n`);
    if (flags.dryRun) return 2;
    if (!flags.yes && !(await promptYesNo(`Add this entry to ${path}?`, world))) throw entryNotApproved({ path });
    if ((await files.readText(file)) !== text) throw rackFileChanged({ path });
    await files.writeAtomically(file, accepted.text, (await files.mode(file)) ?? 0o644);
    const journal = await Journal.open(`${place.stateDirectory}/journal.jsonl`, { files, clock, readOnly: true });
    const next = rackMemory(journal).hasCluster() ? 'node add' : 'up';
    out.write(`Added ${accepted.name} to ${path}. To install it, run: rackwright ${next} ${path}\n`);
    return 0;
  });
