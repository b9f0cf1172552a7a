import type { Journal, JournalEntry } from '../../core/journal/journal.ts';
import type { Memory } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { encodeMachineSnapshot, installStepId, type MachineSnapshot } from './machine-history.ts';

const bootstrapStepId = 'bootstrap-etcd';

/** Whether the cluster was found running or installed by another computer, as opposed to installed with this journal. */
export const wasClusterFound = (journal: Pick<Journal, 'pastOf' | 'entries'>): boolean =>
  journal.pastOf(bootstrapStepId).memory?.['found'] !== undefined ||
  journal.entries.some(
    ({ record }) => 'step' in record && record.step === bootstrapStepId && record.origin !== undefined,
  );

/** The VIP and endpoint that are set, under the keys of `settingsOf`. */
export const apiSettings = ({ vip, endpoint }: RackSpec['network']): Memory => ({
  ...(vip === undefined ? {} : { 'network.vip': vip }),
  ...(endpoint === undefined ? {} : { 'network.endpoint': endpoint }),
});

/** Records a machine that is already installed. */
export const recordFoundMachine = (
  journal: Pick<Journal, 'append'>,
  name: string,
  snapshot: MachineSnapshot,
): Promise<void> => recordDone(journal, installStepId(name), encodeMachineSnapshot(snapshot));

/** Records a cluster that already exists. Call it after recording its machines, so that a crash loses none of them. */
export async function recordFoundCluster(
  journal: Pick<Journal, 'append'>,
  { network, machines }: Pick<RackSpec, 'network' | 'machines'>,
): Promise<void> {
  const addresses = Object.fromEntries(machines.map(({ name, address }) => [`machines.${name}.address`, address]));
  const chosen = Object.fromEntries(
    machines
      .filter(({ isChosen }) => isChosen === true)
      .map(({ name, class: of, mac }) => [`machines.${name}.chosen`, JSON.stringify({ class: of, mac })]),
  );
  await recordDone(journal, bootstrapStepId, { found: 'running', ...apiSettings(network), ...addresses, ...chosen });
  await journal.append({ type: 'step.confirmed', step: 'secrets', isInferred: true });
}

async function recordDone(journal: Pick<Journal, 'append'>, step: string, memory: Memory): Promise<void> {
  await journal.append({ type: 'step.started', step, memory, isInferred: true });
  await journal.append({ type: 'step.confirmed', step, isInferred: true });
}

/** What `recordFoundCluster` recorded, under the keys of `settingsOf`. */
export const foundSettings = (entries: readonly Pick<JournalEntry, 'record'>[]): Memory | undefined =>
  entries
    .flatMap(({ record }) => (record.type === 'step.started' && record.step === bootstrapStepId ? [record.memory] : []))
    .at(-1);
