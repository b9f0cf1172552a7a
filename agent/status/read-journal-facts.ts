import { dirname } from 'node:path';
import { faultFrom } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import type { Clock, Files } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { controlStateOf, readControlRequests } from '../../rack/control/control-requests.ts';
import { type RackMemory, rackMemory } from '../../rack/memory/rack-memory.ts';
import { newerRequests } from '../../rack/shared/shared-control.ts';
import type { JournalFacts, NoResponse, UnfinishedStep } from './cluster-facts.ts';
import type { SharedFacts } from './read-shared-facts.ts';

/** Reads the cluster's recorded state from the journal. Read-only, and safe while another process writes to it. */
export async function readJournalFacts(
  path: string,
  { machines }: Pick<RackSpec, 'machines'>,
  ports: { readonly files: Files; readonly clock: Clock },
  /** The journal of the current run. A dry run has records that are not in the file. */
  opened?: Journal,
  shared?: SharedFacts,
): Promise<JournalFacts | NoResponse> {
  try {
    const journal = opened ?? (await Journal.open(path, { ...ports, readOnly: true }));
    if (shared !== undefined) await journal.merge(shared.entries);
    const requests = await readControlRequests(dirname(path), ports.files);
    const memory = rackMemory(journal);
    const names = machines.map(({ name }) => name);
    return {
      isInstalling: memory.hasKeys() && !memory.hasCluster(),
      // A cluster that was installed elsewhere has no install records, so every machine counts as installed.
      installed: new Set(memory.hasCluster() ? names.filter((name) => memory.installOf(name).wasStarted) : names),
      isRestoring: memory.restore.stage() !== undefined,
      frozen: memory.frozenMachines(),
      removed: memory.removedMachines(),
      ...controlStateOf([...requests, ...(shared === undefined ? [] : newerRequests(requests, shared.control))]),
      unfinished: unfinishedSteps(journal, memory),
    };
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    return { failure: 'refusal', silence: fault.message };
  }
}

function unfinishedSteps(journal: Journal, memory: RackMemory): readonly UnfinishedStep[] {
  const started = new Map<string, UnfinishedStep>();
  let command: string | undefined;
  for (const { record } of journal.entries) {
    if (record.type === 'run.started') command = withoutApprovalFlags(record.command);
    if (record.type === 'step.started') {
      started.set(record.step, { id: record.step, ...(command === undefined ? {} : { command }) });
    }
  }
  return [...started.values()].filter(({ id }) => {
    // A reset clears the install record before it sends the request. If the record exists, the request was never sent
    // or the machine has been reinstalled.
    const [kind, name = ''] = id.split('/');
    return journal.pastOf(id).uncertain && !(kind === 'reset' && memory.installOf(name).isConfirmed);
  });
}

/** Strips approval flags, so that pasting the command does not repeat a one-time approval. */
const withoutApprovalFlags = (command: string) =>
  command.replaceAll(/ (--(retry|confirm|override)[ =]('[^']*'|\S+)|--yes|-y)(?= |$)/g, '');
