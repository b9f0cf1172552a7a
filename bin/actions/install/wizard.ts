import { dirname } from 'node:path';
import { z } from 'zod';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import type { Machine } from '../../../core/machines/machine.ts';
import { fetchFluxManifest } from '../../../installer/fetch-missing-files.ts';
import { parseRackFile } from '../../../rack/file/parse-rack-file.ts';
import { isInstallable, promptRack, readSeenMachines, renderStarter, runWizard } from '../../../rack/index.ts';
import { openDialogue } from '../../../ui/index.ts';
import type { Cli } from '../../session/cli.ts';
import { printDownloads } from '../../session/printing/print-downloads.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { newRackFile } from '../../session/rack/new-rack-file.ts';
import { type DiscoverFlags, discover, provisionalRack, starterDefaults } from '../boot/discover.ts';

const wizardNeedsTerminal = defineFault<{ name: string }>('bin/wizard-needs-terminal', {
  kind: 'operator',
  exitCode: 4,
  title: () => 'The wizard is interactive, but standard input is not a terminal',
  state: () => 'Nothing was started.',
  remedy: ({ name }) => `To write a rack file non-interactively, run rackwright discover --interface ${name} --for 10.`,
});

/**
 * The draft saved next to the future rack file so that the wizard can resume: the machines, in numbered order, and the
 * answers so far.
 */
const draftSchema = z.object({
  interface: z.string(),
  machines: z.array(z.string()).min(1),
  answers: z.record(z.string(), z.string()),
});

/**
 * Parses a saved draft. Returns `undefined`, so that the wizard starts over, if the draft is invalid, is for another
 * interface or names a machine that is no longer known.
 */
function parseDraft(text: string | undefined, name: string, seen: readonly Machine[]) {
  try {
    const draft = draftSchema.parse(JSON.parse(text ?? ''));
    const machines = draft.machines.flatMap((id) => seen.filter((one) => one.id === id && isInstallable(one)));
    return draft.interface === name && machines.length === draft.machines.length ? { ...draft, machines } : undefined;
  } catch {
    return undefined;
  }
}

export const wizard = (path: string, flags: DiscoverFlags, cli: Cli): Promise<ExitCode> =>
  reportFaults(cli.world, async () => {
    const { world } = cli;
    const { files } = world;
    if (world.input.isTTY !== true) throw wizardNeedsTerminal({ name: flags.interface });
    const file = await newRackFile(path, world);
    const place = await provisionalRack(file, flags, world);
    const { say: print, readLine } = openDialogue(world);
    const draft = parseDraft(
      await files.readText(`${file}.draft`),
      flags.interface,
      await readSeenMachines([place.stateDirectory], files),
    );
    if (draft !== undefined) print(`Resuming from the saved draft. To start over, delete ${path}.draft.`);
    const machines = draft?.machines ?? (await findMachines(path, flags, cli, print));
    if (typeof machines === 'number') return machines;
    const save = (answers: object) =>
      files.writeAtomically(
        `${file}.draft`,
        JSON.stringify({ interface: flags.interface, machines: machines.map(({ id }) => id), answers }),
        0o644,
      );
    const answers = draft?.answers ?? {};
    await save(answers);

    const own = world.network.interfaces().find(({ name }) => name === flags.interface)?.ipv4[0]?.address ?? '';
    const interrupt = new AbortController();
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    const interview = promptRack({ ...starterDefaults(file, flags, place), machines }, own);
    const starter = await runWizard(interview, answers, {
      say: print,
      keep: save,
      readLine: (prompt) => readLine(prompt, interrupt.signal),
    }).finally(removeHandler);
    print('');
    if (starter === undefined) {
      print(`Your answers are saved. To resume, run: ${cli.typed}`);
      return 130;
    }
    const text = renderStarter(starter);
    await files.writeAtomically(await newRackFile(path, world), text, 0o644);
    await world.largeFiles.remove(`${file}.draft`);
    print(`Wrote ${path}. No machine was changed.`);
    const written = { ...place, rackFile: parseRackFile(path, text), directory: dirname(file) };
    await fetchFluxManifest({ ...written, emit: printDownloads(print), pause: AbortSignal.timeout(120_000) }, world);
    print(`Next, run rackwright up ${path} (or press i in the TUI). It shows the plan and prompts before writing.`);
    return 0;
  });

/** Discovers installable machines. Returns an exit code instead if there are none. */
async function findMachines(
  path: string,
  flags: DiscoverFlags,
  cli: Cli,
  print: (line: string) => void,
): Promise<readonly Machine[] | ExitCode> {
  print(
    'Set the machines to boot from the network and power them on. They will run Talos in memory; no disk is written.',
  );
  print('Press Ctrl-C when all machines have been found to continue to the questions.');
  const discovered: Machine[] = [];
  const code = await discover(path, flags, cli, async (machines) => void discovered.push(...machines));
  if (code !== 0) return code;
  for (const { id } of discovered.filter((one) => !isInstallable(one)))
    print(`Skipping ${id}: it reports no disk with a serial number or WWID. Add it later with rackwright node accept.`);
  const machines = discovered.filter(isInstallable).toSorted((one, other) => (one.id < other.id ? -1 : 1));
  return machines.length === 0 ? 2 : machines;
}
