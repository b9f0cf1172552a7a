import { defineFault } from '../../core/fault.ts';
import type { Clock, Files, OpenHttp } from '../../core/ports.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { seconds } from '../../core/values/millis.ts';
import { withStandardFields } from '../../core/values/standard-fields.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { adoptSubjects } from './adopt-subjects.ts';
import { diffProblems, type ProblemChange } from './debounce-problems.ts';

const requestTimeout = seconds(10);

const webhookRefused = defineFault<{ url: string; status: number }>('agent/webhook-refused', {
  kind: 'environment',
  title: ({ url, status }) => `Webhook ${url} responded with HTTP ${status}`,
  state: () => 'The notification will be retried.',
  remedy: () => 'Check agent.webhook in the rack file.',
});

export interface Webhook {
  readonly url: string;
  readonly rack: string;
  /** Stores the problems already delivered, so that a restarted agent does not send them again. */
  readonly stateDirectory: string;
}

/**
 * Sends the webhook one POST with everything that changed since its last 2xx response. Faults: `agent/webhook-refused`,
 * `platform/http-unanswered`.
 */
export async function notifyWebhook(
  { url, rack, stateDirectory }: Webhook,
  problems: readonly StatusLine[],
  {
    openHttp,
    files,
    clock,
  }: { readonly openHttp: OpenHttp; readonly files: Files; readonly clock: Pick<Clock, 'now'> },
): Promise<void> {
  const path = `${stateDirectory}/told.json`;
  const change = diffProblems(adoptSubjects(await readDelivered(path, files), problems), problems);
  if (change === undefined) return;
  const body = JSON.stringify({
    rack,
    at: clock.now().toISOString(),
    text: summaryText(rack, change),
    ...withStandardFields(change),
  });
  const headers = { 'content-type': 'application/json' };
  const answer = await openHttp(
    { method: 'POST', url, headers, body },
    AbortSignal.timeout(scaleTimeout(requestTimeout)),
  );
  for await (const _ of answer.body);
  if (answer.status < 200 || answer.status >= 300) throw webhookRefused({ url, status: answer.status });
  await files.writeAtomically(path, JSON.stringify(problems), 0o600);
}

/** Builds the payload's `text` field, which chat services display while ignoring the other fields. */
const summaryText = (rack: string, { begun, over }: ProblemChange): string =>
  [
    ...begun.map(
      ({ severity, says, next }) => `${rack}: ${severity}: ${says}${next === undefined ? '' : ` → ${next}`}`,
    ),
    ...over.map(({ says }) => `${rack}: resolved: ${says}`),
  ].join('\n');

async function readDelivered(path: string, files: Pick<Files, 'readText'>): Promise<readonly StatusLine[]> {
  try {
    return JSON.parse((await files.readText(path)) ?? '[]') as readonly StatusLine[];
  } catch {
    return [];
  }
}
