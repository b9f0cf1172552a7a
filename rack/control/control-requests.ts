import type { Clock, Files } from '../../core/ports.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';

/** A control request to the runs of a rack, issued from another terminal. The reason is shown to other operators. */
export type ControlRequest =
  | { readonly order: 'pause'; readonly reason?: string }
  | { readonly order: 'resume' }
  | { readonly order: 'abort' }
  | { readonly order: 'lock'; readonly machine: string; readonly reason: string }
  | { readonly order: 'unlock'; readonly machine: string };

/** A request with the time at which it was issued (ISO 8601). */
export type IssuedControlRequest = ControlRequest & { readonly at: string };

/** The control state in effect. It applies to every run on this rack, including later ones. */
export interface ControlState {
  /** The reason, if operations are paused. */
  readonly paused?: string;
  /** Locked machines by name, with the reason. No operation changes them. */
  readonly locked: ReadonlyMap<string, string>;
}

const pathIn = (stateDirectory: string): string => `${stateDirectory}/orders.jsonl`;

/**
 * Records a control request. It goes to a separate append-only file, because the active run has exclusive use of the
 * journal and requests may be concurrent.
 */
export async function issueControlRequest(
  stateDirectory: string,
  request: ControlRequest,
  { files, clock }: { readonly files: Pick<Files, 'appendDurably' | 'readText'>; readonly clock: Pick<Clock, 'now'> },
): Promise<void> {
  // Computers merge requests by time, so this one must be dated after the one that it replaces, whatever the clock says.
  const key = controlKeyOf(request);
  const replaced = (await readControlRequests(stateDirectory, files)).findLast((one) => controlKeyOf(one) === key);
  const earliest = (parseTimestamp(replaced?.at ?? '') ?? 0) + 1;
  // oxlint-disable-next-line no-restricted-globals -- converts a time, and does not read the clock
  const at = new Date(Math.max(clock.now().getTime(), earliest));
  await appendControlRequest(stateDirectory, { at: at.toISOString(), ...request }, files);
}

/** The leading newline terminates any partial line left by a crash. */
export const appendControlRequest = (
  stateDirectory: string,
  request: IssuedControlRequest,
  files: Pick<Files, 'appendDurably'>,
): Promise<void> => files.appendDurably(pathIn(stateDirectory), `\n${JSON.stringify(request)}\n`);

/** A request replaces earlier ones with the same key. */
export const controlKeyOf = (request: ControlRequest): string =>
  'machine' in request ? `lock ${request.machine}` : request.order === 'abort' ? 'abort' : 'pause';

/** Reads all control requests ever issued, oldest first. */
export async function readControlRequests(
  stateDirectory: string,
  files: Pick<Files, 'readText'>,
): Promise<readonly IssuedControlRequest[]> {
  const text = (await files.readText(pathIn(stateDirectory))) ?? '';
  return text.split('\n').flatMap((line) => {
    try {
      return line === '' ? [] : [JSON.parse(line) as IssuedControlRequest];
    } catch {
      return [];
    }
  });
}

export function controlStateOf(requests: readonly IssuedControlRequest[]): ControlState {
  let paused: string | undefined;
  const locked = new Map<string, string>();
  for (const one of requests) {
    if (one.order === 'pause') paused = one.reason ?? 'no reason given';
    // An `abort` does not lift the pause, or the run could start something before it exits.
    if (one.order === 'resume') paused = undefined;
    if (one.order === 'lock') locked.set(one.machine, one.reason);
    if (one.order === 'unlock') locked.delete(one.machine);
  }
  return { ...(paused === undefined ? {} : { paused }), locked };
}
