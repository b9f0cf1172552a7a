import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { installProgress } from './install-progress.ts';

const observation = (mode: 'configured' | 'maintenance', bootMark = 'b1') =>
  ({ mode, bootMark, address: '10.0.0.1' }) as TalosObservation;
const bytes = (text: string) => new TextEncoder().encode(text);
const { signal } = new AbortController();

/** A machine whose log arrives in chunks and ends as it does on a reboot. */
function machine(log: readonly string[]) {
  let opened = 0;
  const over: Promise<unknown>[] = [];
  const connect = async () => {
    opened += 1;
    const closed = Promise.withResolvers<undefined>();
    over.push(closed.promise);
    return {
      dmesg: async function* () {
        for (const piece of log) yield bytes(piece);
      },
      close: () => closed.resolve(undefined),
    };
  };
  return { connect, opened: () => opened, over: () => Promise.all(over) };
}

describe('installProgress', () => {
  it('reports the current install task, and opens the log once per boot', async () => {
    const { connect, opened, over } = machine(['[talos] pulling image r/inst', 'aller:v1: starting...\n']);
    const progress = installProgress({ connect });
    expect(progress.follow(observation('configured')).now).toBeUndefined();
    await over();
    expect(progress.follow(observation('configured')).now).toEqual({ what: mentioning('r/installer:v1') });
    expect(opened()).toBe(1);
    expect(progress.follow(observation('configured', 'b2')).now).toBeUndefined();
    await over();
    expect(opened()).toBe(2);
  });

  it('keeps the last lines for when the machine returns with an empty log', async () => {
    const { connect, over } = machine([
      ...Array.from({ length: 40 }, (_, index) => `line ${index}\n`),
      'no space left\n',
    ]);
    const progress = installProgress({ connect });
    progress.follow(observation('configured'));
    await over();
    const words = await progress.lastWords(observation('maintenance', 'b2'), signal);
    expect(words).toHaveLength(15);
    expect(words.at(-1)).toBe('no space left');
  });

  it("shows the current boot's log when the previous one was not followed", async () => {
    const { connect } = machine(['talos: no config, maintenance mode\n']);
    expect(await installProgress({ connect }).lastWords(observation('maintenance'), signal)).toEqual([
      'talos: no config, maintenance mode',
    ]);
  });

  it('returns nothing when Talos provides no log or is unreachable', async () => {
    const notSupported = new Fault({
      code: 'talos/not-supported',
      kind: 'operator',
      exitCode: 1,
      title: 'no',
      state: '',
      remedy: '',
      places: [],
    });
    const silent = installProgress({
      connect: async () => ({
        // biome-ignore lint/correctness/useYield: it has nothing to give.
        dmesg: async function* () {
          throw notSupported;
        },
        close: () => undefined,
      }),
    });
    expect(await silent.lastWords(observation('maintenance'), signal)).toEqual([]);
    const gone = installProgress({ connect: () => Promise.reject(notSupported) });
    expect(gone.follow(observation('configured')).now).toBeUndefined();
    expect(await gone.lastWords(observation('maintenance'), signal)).toEqual([]);
  });
});
