import { defineFault } from '../../core/fault.ts';
import type { Clock, Files, OpenHttp } from '../../core/ports.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { seconds } from '../../core/values/millis.ts';
import { changeOf, type TroubleChange } from './steady-troubles.ts';

const patience = seconds(10);

const notTaken = defineFault<{ url: string; status: number }>('agent/webhook-refused', {
  kind: 'environment',
  title: ({ url, status }) => `${url} was told of troubles and answers ${status}`,
  state: () => 'It is told again.',
  remedy: () => 'Look at agent.webhook of the rack file.',
});

export interface Webhook {
  readonly url: string;
  readonly rack: string;
  /** What it was told is kept there, so that it is not told again by the next run. */
  readonly stateDirectory: string;
}

/** Tells the webhook what has changed since it last answered with 2xx, in one POST. Faults `agent/webhook-refused`, `platform/http-unanswered`. */
export async function tellWebhook(
  { url, rack, stateDirectory }: Webhook,
  troubles: readonly StatusLine[],
  {
    openHttp,
    files,
    clock,
  }: { readonly openHttp: OpenHttp; readonly files: Files; readonly clock: Pick<Clock, 'now'> },
): Promise<void> {
  const path = `${stateDirectory}/told.json`;
  const change = changeOf(await readTold(path, files), troubles);
  if (change === undefined) return;
  const body = JSON.stringify({ rack, at: clock.now().toISOString(), text: textOf(rack, change), ...change });
  const headers = { 'content-type': 'application/json' };
  const answer = await openHttp({ method: 'POST', url, headers, body }, AbortSignal.timeout(patience));
  for await (const _ of answer.body);
  if (answer.status < 200 || answer.status >= 300) throw notTaken({ url, status: answer.status });
  await files.writeAtomically(path, JSON.stringify(troubles), 0o600);
}

/** Chats show this key of it, and pass over the others. */
const textOf = (rack: string, { begun, over }: TroubleChange): string =>
  [
    ...begun.map(
      ({ severity, says, next }) => `${rack}: ${severity}: ${says}${next === undefined ? '' : ` → ${next}`}`,
    ),
    ...over.map(({ says }) => `${rack}: over: ${says}`),
  ].join('\n');

async function readTold(path: string, files: Pick<Files, 'readText'>): Promise<readonly StatusLine[]> {
  try {
    return JSON.parse((await files.readText(path)) ?? '[]') as readonly StatusLine[];
  } catch {
    return [];
  }
}
