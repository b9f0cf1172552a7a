import { describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { type Event, TaskEventSchema } from '../../talos/gen/machine/event_pb.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { MessageQueue } from '../network/message-queue.ts';
import { seededRandom } from '../seeded-random.ts';
import { type EventsFilter, NodeEvents } from './node-events.ts';

const nothing: EventsFilter = { tailEvents: 0, tailId: '', tailSeconds: 0, withActorId: '' };

function started() {
  const events = new NodeEvents({ clock: new VirtualClock(), random: seededRandom('events') });
  /** The IDs of the replayed events, without the initial empty event. */
  const tail = async (filter: Partial<EventsFilter>) => {
    const queue = new MessageQueue<Event>();
    events.follow({ ...nothing, ...filter }, queue)();
    queue.close();
    const [hello, ...rest] = await Array.fromAsync(queue);
    expect(hello?.data?.typeUrl).toBe('');
    return rest.map(({ id }) => id);
  };
  const publish = (count: number, actorId = '') => {
    for (let left = count; left > 0; left -= 1) events.publish(TaskEventSchema, { task: 'x' }, actorId);
  };
  return { events, tail, publish };
}

describe('the event stream of a boot', () => {
  it('keeps the last 1000 events, with increasing IDs', async () => {
    const { tail, publish } = started();
    publish(1002);
    const all = await tail({ tailEvents: -1 });
    expect(all).toHaveLength(1000);
    expect(all).toEqual([...all].sort());
    expect(new Set(all.map((id) => id.length))).toEqual(new Set([20]));
    expect(await tail({ tailEvents: 2 })).toEqual(all.slice(-2));
    expect(await tail({ tailId: all[996] ?? '' })).toEqual(all.slice(997));
    expect(await tail({})).toEqual([]);
  });

  it('has increasing IDs across boots, even within one second', async () => {
    const clock = new VirtualClock();
    const ids: string[] = [];
    for (const boot of Array.from({ length: 20 }, (_, at) => at)) {
      const events = new NodeEvents({ clock, random: seededRandom(`boot ${boot}`) });
      const queue = new MessageQueue<Event>();
      const stop = events.follow(nothing, queue);
      events.publish(TaskEventSchema, { task: 'x' });
      stop();
      queue.close();
      ids.push(...(await Array.fromAsync(queue)).slice(1).map(({ id }) => id));
      await clock.sleep(millis(20));
    }
    expect(ids).toEqual(ids.toSorted());
    expect(new Set(ids).size).toBe(20);
  });

  it('streams new events, optionally filtered by actor', async () => {
    const { events, publish } = started();
    publish(1, 'other');
    const queue = new MessageQueue<Event>();
    const stop = events.follow({ ...nothing, tailEvents: -1, withActorId: 'me' }, queue);
    publish(1, 'other');
    publish(1, 'me');
    stop();
    publish(1, 'me');
    queue.close();
    expect((await Array.fromAsync(queue)).map(({ actorId }) => actorId)).toEqual(['', 'me']);
  });
});
