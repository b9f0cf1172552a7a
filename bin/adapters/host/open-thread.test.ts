import { afterEach, describe, expect, it } from 'vitest';
import { openThread } from './open-thread.ts';

const program = `
  import { serveThread } from ${JSON.stringify(new URL('open-thread.ts', import.meta.url).href)};
  serveThread(async (question) => {
    if (question === 'never') await new Promise(() => {});
    if (question === 'throw') throw new Error('no such thing');
    if (question === 'die') await new Promise(() => setImmediate(() => { throw new Error('out of luck'); }));
    if (question === 'function') return () => {};
    if (question instanceof Int32Array) return Atomics.wait(question, 0, 0);
    return new Map([['asked', question]]);
  });`;

describe('openThread', () => {
  const thread = openThread(new URL(`data:text/javascript,${encodeURIComponent(program)}`));
  afterEach(() => thread.close());

  it('matches responses to concurrent requests and rejects pending ones on close', async () => {
    const open = thread.request('never').catch(String);
    expect(await Promise.all([thread.request(1), thread.request(2n)])).toEqual([
      new Map([['asked', 1]]),
      new Map([['asked', 2n]]),
    ]);
    await thread.close();
    expect(await open).toMatch(/^Error: /);
  });

  it('does not block the main thread', async () => {
    const gate = new Int32Array(new SharedArrayBuffer(4));
    const blocked = thread.request(gate);
    while (Atomics.notify(gate, 0) === 0) await new Promise(setImmediate);
    expect(await blocked).toBe('ok');
  });

  it('propagates thrown errors and responses that cannot be cloned', async () => {
    await expect(thread.request('throw')).rejects.toThrow('no such thing');
    await expect(thread.request('function')).rejects.toThrow(/could not be cloned/);
  });

  it('reports why the worker died and restarts it on the next request', async () => {
    await expect(thread.request('die')).rejects.toThrow('out of luck');
    expect(await thread.request(3)).toEqual(new Map([['asked', 3]]));
  });
});
