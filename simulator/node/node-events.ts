import { create, type DescMessage, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import type { Clock } from '../../core/ports.ts';
import { type Event, EventSchema } from '../../talos/gen/machine/event_pb.ts';
import type { MessageQueue } from '../network/message-queue.ts';
import type { SeededRandom } from '../seeded-random.ts';

/** How many events Talos keeps. */
const capacity = 1000;

export interface EventsFilter {
  /** How many past events to replay; negative for all. */
  readonly tailEvents: number;
  /** Start after the event with this ID. */
  readonly tailId: string;
  readonly tailSeconds: number;
  readonly withActorId: string;
}

/** The Talos event stream of one boot. Events are lost on reboot. */
export class NodeEvents {
  readonly #clock: Clock;
  readonly #random: SeededRandom;
  readonly #kept: { readonly event: Event; readonly at: number }[] = [];
  readonly #listeners = new Set<(event: Event) => void>();
  #count = 0n;
  readonly #origin: bigint;

  constructor({ clock, random }: { readonly clock: Clock; readonly random: SeededRandom }) {
    this.#clock = clock;
    this.#random = random;
    this.#origin = random.uint64() & 0x3fff_ffffn;
  }

  /** A new actor ID, which marks the events that one API call causes. */
  newActor(): string {
    const hex = Buffer.from(this.#random.bytes(16)).toString('hex');
    return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
  }

  publish<Payload extends DescMessage>(schema: Payload, payload: MessageInitShape<Payload>, actorId = ''): void {
    const at = this.#clock.now().getTime();
    const event = create(EventSchema, {
      data: { typeUrl: `talos/runtime/${schema.typeName}`, value: toBinary(schema, create(schema, payload)) },
      id: this.#newId(at),
      actorId,
    });
    this.#kept.push({ event, at });
    if (this.#kept.length > capacity) this.#kept.shift();
    for (const listener of this.#listeners) listener(event);
  }

  /**
   * Queues an initial empty event, the requested past events, and then new events until the returned function is
   * called.
   */
  follow(filter: EventsFilter, queue: MessageQueue<Event>): () => void {
    const isWanted = ({ actorId }: Event) => filter.withActorId === '' || actorId === filter.withActorId;
    queue.put(create(EventSchema, { data: {} }));
    for (const event of this.#tail(filter)) if (isWanted(event)) queue.put(event);
    const listener = (event: Event) => {
      if (isWanted(event)) queue.put(event);
    };
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #tail({ tailEvents, tailId, tailSeconds }: EventsFilter): readonly Event[] {
    const events = this.#kept.map(({ event }) => event);
    if (tailId !== '') return events.filter(({ id }) => id > tailId);
    if (tailSeconds > 0) {
      const since = this.#clock.now().getTime() - tailSeconds * 1000;
      return this.#kept.filter(({ at }) => at >= since).map(({ event }) => event);
    }
    return tailEvents < 0 ? events : events.slice(events.length - Math.min(tailEvents, events.length));
  }

  /**
   * An xid: 12 bytes (seconds, origin, counter) in 20 characters that sort like the bytes. Clients resume after a
   * reboot from the last ID they saw. A simulated reboot can take less than a second, so the origin starts with the
   * milliseconds.
   */
  #newId(at: number): string {
    const seconds = BigInt(Math.floor(at / 1000)) & 0xffff_ffffn;
    const who = (BigInt(at % 1000) << 30n) | this.#origin;
    this.#count += 1n;
    return ((((seconds << 40n) | who) << 28n) | (this.#count << 4n)).toString(32).padStart(20, '0');
  }
}
