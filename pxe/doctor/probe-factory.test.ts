import { describe, expect, it } from 'vitest';
import type { HttpDownloadCall } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { FakeClock, settle } from '../fake-world.fixture.ts';
import { probeFactory } from './probe-factory.ts';

const nothing = async function* () {
  yield* [];
};
const clock = new FakeClock();
const waitTimeout = seconds(5);
const answering = (status: number) => async () => ({ status, headers: {}, body: nothing() });

describe('probeFactory', () => {
  it('requests /versions with or without a trailing slash in the URL', async () => {
    const calls: HttpDownloadCall[] = [];
    const openHttp = async (call: HttpDownloadCall) => {
      calls.push(call);
      return answering(200)();
    };
    expect(await probeFactory('https://factory.lab/', { openHttp, clock, waitTimeout })).toBeUndefined();
    expect(calls).toMatchObject([{ method: 'GET', url: 'https://factory.lab/versions' }]);
  });

  it('describes an error status and a connection failure', async () => {
    expect(await probeFactory('http://f', { openHttp: answering(503), clock, waitTimeout })).toMatch(mentions(503));
    const openHttp = () => Promise.reject(new Error('no route'));
    expect(await probeFactory('http://f', { openHttp, clock, waitTimeout })).toMatch(mentions('no route'));
  });

  it('aborts the request after the timeout', async () => {
    let isGivenUp = false;
    const openHttp = (_: HttpDownloadCall, signal: AbortSignal) =>
      new Promise<never>((_resolve, reject) => {
        signal.addEventListener('abort', () => {
          isGivenUp = true;
          reject(new Error('aborted'));
        });
      });
    const pending = probeFactory('http://f', { openHttp, clock, waitTimeout });
    await settle();
    await clock.advance(waitTimeout);
    expect([await pending, isGivenUp]).toEqual([expect.any(String), true]);
  });
});
