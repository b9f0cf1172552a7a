import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { seconds } from '../../core/values/millis.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { stamp } from '../testing/sample-run.ts';
import { createPlainRenderer } from './plain-renderer.ts';

/** Shows the events of a command; a number is a pause in seconds. Returns the lines after the first, without times. */
async function linesOf(script: readonly (Event | number)[], { command = 'up', isVerbose = false } = {}) {
  const [out, clock] = [new PassThrough(), new VirtualClock()];
  const renderer = createPlainRenderer({ out, err: out, input: new PassThrough(), clock, isUtf8: true, isVerbose });
  renderer.show(stamp({ type: 'run.started', command: `rackwright ${command}`, rack: 'lab', machines: [] }));
  for (const item of script) {
    if (typeof item === 'number') await clock.sleep(seconds(item));
    else renderer.show(stamp(item));
  }
  await renderer.close();
  const lines = String(out.read()).trimEnd().split('\n');
  return lines.slice(1).map((line) => line.replace(/^\S+ (\w+) +/, '$1 '));
}

const step = (machine: string) => ({ step: `install/${machine}`, title: `Install Talos on ${machine}`, machine });
const waiting = (machine: string, reason: string): Event => ({ type: 'step.waiting', ...step(machine), reason });
const done = (machine: string, alreadyDone = false): Event => ({ type: 'step.done', ...step(machine), alreadyDone });
const seen: Event = { type: 'machine.observed', machine: 'cp-1', address: '10.0.0.11', stage: 'running' };

describe('plain output', () => {
  it('omits steps that needed no change, machine stages and short waits', async () => {
    const lines = await linesOf([done('cp-2', true), seen, waiting('cp-1', 'rebooting'), 2, done('cp-1'), 10]);
    expect(lines).toEqual(['done Install Talos on cp-1 (0s)']);
  });

  it('has all of them if verbose', async () => {
    const lines = await linesOf([done('cp-2', true), seen, waiting('cp-1', 'rebooting')], { isVerbose: true });
    expect(lines.map((line) => line.split(' ')[0])).toEqual(['done', 'seen', 'wait']);
  });

  it('has a drain that found nothing to evict', async () => {
    const drained: Event = { type: 'step.done', step: 'drain/cp-1', title: 'Drain cp-1', alreadyDone: true };
    expect(await linesOf([drained])).toEqual([mentioning('done', 'Drain cp-1')]);
  });

  it('has machine stages in a command that only watches machines', async () => {
    expect(await linesOf([seen], { command: 'serve rack.yaml' })).toEqual([
      mentioning('seen', 'cp-1', '10.0.0.11', 'running'),
    ]);
  });

  it('reports the latest reason of a lasting wait, once for machines that share it', async () => {
    const waits = [waiting('cp-1', 'a'), waiting('cp-1', 'b'), waiting('cp-10', 'b'), waiting('cp-3', 'c')];
    expect(await linesOf([...waits, 6, done('cp-1')])).toEqual([
      'wait Install Talos on cp-1, cp-10: b',
      'wait Install Talos on cp-3: c',
      'done Install Talos on cp-1 (0s)',
    ]);
  });

  it('does not repeat a reason that returns after a brief change', async () => {
    const lines = await linesOf([waiting('cp-1', 'a'), 6, waiting('cp-1', 'b'), waiting('cp-1', 'a'), 6]);
    expect(lines).toEqual(['wait Install Talos on cp-1: a']);
  });

  it('reports what was waited for before an interrupt', async () => {
    const lines = await linesOf([waiting('cp-1', 'a'), { type: 'run.interrupted', inFlight: [] }]);
    expect(lines.map((line) => line.split(' ')[0])).toEqual(['wait', 'stopping']);
  });
});
