import { type Client, status } from '@grpc/grpc-js';
import { describe, expect, it } from 'vitest';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { MachineService } from '../gen/machine/machine_pb.ts';
import { callClientStream, callUnary } from './grpc-call.ts';
import { directRoute, GrpcChannel } from './grpc-channel.ts';

const cancelled = Object.assign(new Error('cancelled'), { code: status.CANCELLED, details: '', metadata: {} });

/** A fake connection whose deadlines the test triggers. The server accepts requests until its buffer is full. */
function connection({ hasRoom }: { readonly hasRoom: boolean }) {
  const rings: (() => void)[] = [];
  const timer = { schedule: (_: number, callback: () => void) => (rings.push(callback), () => undefined) };
  const client = {
    makeUnaryRequest: (...about: unknown[]) => {
      const answer = about.at(-1) as (error: unknown) => void;
      return { cancel: () => answer(cancelled) };
    },
    makeClientStreamRequest: (...about: unknown[]) => {
      const answer = about.at(-1) as (error: unknown, response?: object) => void;
      return {
        write: () => hasRoom,
        once: () => undefined,
        end: () => answer(null, {}),
        cancel: () => answer(cancelled),
      };
    },
  } as unknown as Client;
  const at = '10.0.0.11:50000';
  const brokenOff: string[] = [];
  const connection = {
    bytesRead: 100,
    established: Promise.resolve(),
    destroySocket: () => brokenOff.push('connection'),
  };
  const hear = (bytes: number) => {
    connection.bytesRead += bytes;
  };
  const passDeadline = () => rings.shift()?.();
  return {
    channel: new GrpcChannel({
      at,
      route: directRoute({ endpoint: { client, at, connection }, release: () => undefined, retire: () => undefined }),
      timer,
    }),
    passDeadline,
    brokenOff,
    hear,
  };
}

describe('callClientStream', () => {
  it('waits indefinitely for the request source', async () => {
    const { channel, passDeadline } = connection({ hasRoom: true });
    const slowly = async function* () {
      yield {};
      for (let deadline = 0; deadline < 3; deadline += 1) passDeadline();
      yield {};
    };
    await expect(callClientStream(channel, MachineService.method.etcdRecover, slowly())).resolves.toEqual({});
  });

  it('times out if the server accepts nothing for a full deadline', async () => {
    const { channel, passDeadline } = connection({ hasRoom: false });
    const source = async function* () {
      yield {};
    };
    const call = callClientStream(channel, MachineService.method.etcdRecover, source());
    setImmediate(() => {
      for (let deadline = 0; deadline < 2; deadline += 1) passDeadline();
    });
    await expect(call).rejects.toMatchObject({ code: 'talos/unreachable' });
  });
});

describe('a call that times out', () => {
  const call = async (deadline: Millis, heardMeanwhile: number) => {
    const { channel, passDeadline, brokenOff, hear } = connection({ hasRoom: true });
    const call = callUnary(channel, MachineService.method.version, {}, { deadline });
    hear(heardMeanwhile);
    passDeadline();
    await expect(call).rejects.toMatchObject({ code: 'talos/unreachable' });
    return { brokenOff, passDeadline, hear };
  };

  it('destroys the connection if nothing was received, so that streams do not hang', async () => {
    expect((await call(seconds(10), 0)).brokenOff).toEqual(['connection']);
  });

  it('keeps the connection if only this call hangs or the deadline was short', async () => {
    const alone = await call(seconds(10), 1);
    alone.hear(1);
    alone.passDeadline();
    expect(alone.brokenOff).toEqual([]);
    expect((await call(seconds(1), 0)).brokenOff).toEqual([]);
  });

  it('destroys the connection later if nothing more is received', async () => {
    const { brokenOff, passDeadline } = await call(seconds(10), 1);
    expect(brokenOff).toEqual([]);
    passDeadline();
    expect(brokenOff).toEqual(['connection']);
  });
});
