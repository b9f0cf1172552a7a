import { create } from '@bufbuild/protobuf';
import { status } from '@grpc/grpc-js';
import { describe, expect, it } from 'vitest';
import { DataSchema } from '../gen/common/common_pb.ts';
import { RebootResponseSchema } from '../gen/machine/power_pb.ts';
import { envelopeError } from './envelope-error.ts';

describe('envelopeError', () => {
  it('finds no error in a successful single-node response', () => {
    expect(envelopeError(create(RebootResponseSchema, { messages: [{ actorId: 'a' }] }))).toBeUndefined();
    expect(envelopeError(create(DataSchema, { metadata: { hostname: 'node-1' } }))).toBeUndefined();
  });

  it('finds the error and status of the second node', () => {
    const failed = { hostname: '10.0.0.12', error: 'no route', status: { code: status.UNAVAILABLE } };
    const messages = [{ actorId: 'a' }, { metadata: failed }];
    expect(envelopeError(create(RebootResponseSchema, { messages }))).toEqual({
      code: status.UNAVAILABLE,
      details: 'no route',
    });
  });

  it('finds an error in a stream message with a missing or unknown status', () => {
    const unknown = { code: status.UNKNOWN, details: 'broken' };
    expect(envelopeError(create(DataSchema, { metadata: { error: 'broken' } }))).toEqual(unknown);
    expect(envelopeError(create(DataSchema, { metadata: { error: 'broken', status: { code: 400 } } }))).toEqual(
      unknown,
    );
  });
});
