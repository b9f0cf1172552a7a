import { defineFault } from '../../core/fault.ts';
import { type GateVerdict, pass, stop } from '../../core/plan/gate.ts';
import type { OpenHttp, RunProgram } from '../../core/ports.ts';
import type { Hook } from '../../core/rack-spec/keys/hooks.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';

const refused = defineFault<{ hook: string; says: string }>('rack/hook-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ hook, says: message }) => `Hook ${hook} rejected the operation: ${message}`,
  state: () => 'No later step was started.',
  remedy: ({ hook }) =>
    `Resolve what the hook reports and run the command again, or override it with --override hook-${hook}=REASON.`,
});

/** The JSON payload of a hook, sent on standard input or as the request body. */
export interface HookPayload {
  readonly hook: string;
  readonly when: Hook['when'];
  readonly rack: string;
  /** The run ID. It is the same in all hook calls and in the Alertmanager silence. */
  readonly run: string;
  /** The machine that is being or was changed. Absent for `before-run` and `after-run`. */
  readonly machine?: string;
}

export interface HookPorts {
  readonly runProgram: RunProgram;
  readonly openHttp: OpenHttp;
}

/** Timeout for one call. */
const callTimeout: Millis = seconds(60);
/** The exit code for "not ready yet": EX_TEMPFAIL in sysexits.h. */
const tempFailExitCode = 75;
const retryableStatuses: ReadonlySet<number> = new Set([423, 425, 429, 503]);
const maxMessageLength = 200;

/**
 * Calls a hook once. Exit code 0 or a 2xx status passes. Exit code 75 or status 423, 425, 429 or 503 means not ready
 * yet. Anything else rejects the operation.
 */
export async function callHook(
  { name, program = [], url }: Hook,
  payload: HookPayload,
  { runProgram, openHttp }: HookPorts,
  { directory, signal }: { readonly directory: string; readonly signal: AbortSignal },
): Promise<GateVerdict> {
  const body = JSON.stringify(payload);
  const combinedSignal = AbortSignal.any([signal, AbortSignal.timeout(scaleTimeout(callTimeout))]);
  if (url !== undefined) {
    const headers = { 'content-type': 'application/json' };
    const answer = await openHttp({ method: 'POST', url, headers, body }, combinedSignal);
    const message = lastLineOf(await readBodyStart(answer.body)) ?? `HTTP status ${answer.status}`;
    if (answer.status >= 200 && answer.status < 300) return pass;
    return retryableStatuses.has(answer.status) ? waitFor(name, message) : stop(refused({ hook: name, says: message }));
  }
  const { exitCode, output } = await runProgram({ argv: program, directory, input: body }, combinedSignal);
  const message = lastLineOf(output) ?? (exitCode === undefined ? 'killed by a signal' : `exit code ${exitCode}`);
  if (exitCode === 0) return pass;
  return exitCode === tempFailExitCode ? waitFor(name, message) : stop(refused({ hook: name, says: message }));
}

const waitFor = (name: string, message: string): GateVerdict => ({
  ...{ kind: 'wait', reason: `hook ${name} is not ready: ${message}`, isPatient: true },
});

/** The last line of the output is shown to the operator. */
const lastLineOf = (text: string): string | undefined =>
  text.trim().split('\n').at(-1)?.trim().slice(0, maxMessageLength) || undefined;

async function readBodyStart(body: AsyncIterable<Uint8Array>): Promise<string> {
  let text = '';
  const decoder = new TextDecoder();
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true });
    if (text.length > 10_000) break;
  }
  return text;
}
