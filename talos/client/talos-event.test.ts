import { create, toBinary } from '@bufbuild/protobuf';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { EventSchema, MachineStatusEventSchema, SequenceEventSchema } from '../gen/machine/event_pb.ts';
import { decodeEvent } from './talos-event.ts';

const about = { at: '10.0.0.11:50000', call: 'Events' };
const kinds = [
  'SequenceEvent',
  'PhaseEvent',
  'TaskEvent',
  'ServiceStateEvent',
  'RestartEvent',
  'ConfigLoadErrorEvent',
  'ConfigValidationErrorEvent',
  'AddressEvent',
  'MachineStatusEvent',
];
const event = (typeUrl: string, value: Uint8Array) =>
  create(EventSchema, { id: 'c0', actorId: 'a', data: { typeUrl, value } });

describe('decodeEvent', () => {
  it('skips the hello event and unknown event types', () => {
    expect(decodeEvent(create(EventSchema, {}), about)).toBeUndefined();
    expect(decodeEvent(event('', new Uint8Array()), about)).toBeUndefined();
    expect(decodeEvent(event('talos/runtime/machine.FutureEvent', Uint8Array.of(8, 1)), about)).toBeUndefined();
    // Talos does not use the standard type URL prefix.
    const value = toBinary(SequenceEventSchema, create(SequenceEventSchema, { sequence: 'boot' }));
    expect(decodeEvent(event('type.googleapis.com/machine.SequenceEvent', value), about)).toBeUndefined();
  });

  it('preserves every field of sequence and machine status events', () => {
    const words = fc.string({ unit: 'grapheme' });
    fc.assert(
      fc.property(words, words, fc.boolean(), (sequence, reason, ready) => {
        const started = toBinary(SequenceEventSchema, create(SequenceEventSchema, { sequence, action: 1 }));
        expect(decodeEvent(event('talos/runtime/machine.SequenceEvent', started), about)).toEqual({
          type: 'sequence',
          sequence,
          action: 'START',
          id: 'c0',
          actorId: 'a',
        });
        const status = { ready, unmetConditions: [{ name: 'time', reason }] };
        const running = toBinary(MachineStatusEventSchema, create(MachineStatusEventSchema, { stage: 4, status }));
        expect(decodeEvent(event('talos/runtime/machine.MachineStatusEvent', running), about)).toMatchObject({
          stage: 'RUNNING',
          isReady: ready,
          unmetConditions: [`time: ${reason}`],
        });
      }),
    );
  });

  it('reports the number of an unknown action', () => {
    const value = toBinary(SequenceEventSchema, create(SequenceEventSchema, { action: 77 as never }));
    expect(() => decodeEvent(event('talos/runtime/machine.SequenceEvent', value), about)).toThrow(
      mentions(77, 'NOOP, START, STOP'),
    );
  });

  it('returns an event or undefined, or throws talos/garbled, for arbitrary bytes', () => {
    fc.assert(
      fc.property(fc.constantFrom(...kinds), fc.uint8Array({ maxLength: 60 }), (kind, value) => {
        try {
          const decoded = decodeEvent(event(`talos/runtime/machine.${kind}`, value), about);
          expect(decoded?.type).toMatch(/^[a-z-]+$/);
        } catch (thrown) {
          expect(thrown instanceof Fault && thrown.code).toBe('talos/garbled');
        }
      }),
      { numRuns: 1000 },
    );
  });
});
