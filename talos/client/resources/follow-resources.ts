import { faultFrom } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import { seconds } from '../../../core/values/millis.ts';
import type { CosiEvent } from './cosi-event.ts';
import type { CosiResource } from './cosi-resource.ts';

export type FollowEvent =
  | CosiEvent
  /**
   * The watch was interrupted, for example by a reboot, and will restart. Later events are relative to the known state.
   */
  | { readonly type: 'interrupted'; readonly reason: string }
  /** This Talos version does not have the type. Always the last event. */
  | { readonly type: 'not-supported' };

/** Delay before reconnecting. */
const reconnectDelay = seconds(2);

/** Implements `cosiFollow`: restarts the watch after each interruption and diffs it against the known state. */
export async function* followResources(
  watch: (options: { signal: AbortSignal }) => AsyncIterable<CosiEvent>,
  { clock, signal }: { clock: Pick<Clock, 'sleep'>; signal: AbortSignal },
): AsyncGenerator<FollowEvent, void, undefined> {
  const known = new Map<string, string>();
  const isAborted = () => signal.aborted;
  while (!isAborted()) {
    const seenInWatch = new Set<string>();
    let isBootstrapped = false;
    try {
      for await (const event of watch({ signal })) {
        switch (event.type) {
          case 'created':
          case 'updated': {
            const { resource } = event;
            const before = known.get(resource.id);
            seenInWatch.add(resource.id);
            known.set(resource.id, revisionOf(resource));
            if (before === undefined) yield { type: 'created', resource };
            else if (before !== revisionOf(resource)) yield { type: 'updated', resource };
            break;
          }
          case 'destroyed':
            seenInWatch.delete(event.id);
            if (known.delete(event.id)) yield event;
            break;
          case 'bootstrapped':
            isBootstrapped = true;
            for (const id of known.keys()) {
              if (seenInWatch.has(id)) continue;
              known.delete(id);
              yield { type: 'destroyed', id };
            }
            yield event;
            break;
        }
      }
      if (isAborted()) return;
      yield {
        type: 'interrupted',
        reason: isBootstrapped
          ? 'the machine closed the watch'
          : 'the watch closed before the initial list was complete',
      };
    } catch (thrown) {
      if (isAborted()) return;
      const fault = faultFrom(thrown);
      if (fault.code === 'talos/not-supported') {
        yield { type: 'not-supported' };
        return;
      }
      if (fault.kind !== 'environment') throw fault;
      yield { type: 'interrupted', reason: fault.message };
    }
    await clock.sleep(reconnectDelay, signal);
  }
}

/** Identifies a resource revision. Versions restart at 1 on each boot, so the creation time is included. */
const revisionOf = ({ version, created, phase }: CosiResource): string => `${created} ${version} ${phase}`;
