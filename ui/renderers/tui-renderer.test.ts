import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, millis, seconds } from '../../core/values/millis.ts';
import { FakeTerminal } from '../testing/fake-terminal.ts';
import { sampleFault, samplePlan, sampleRun, stamp } from '../testing/sample-run.ts';
import { createTuiRenderer } from './tui-renderer.ts';

// Force colour support. A pipe has none by default, which would hide unwanted colour from these tests.
vi.hoisted(() => {
  process.env['FORCE_COLOR'] = '1';
});

/** A manual clock. `asleep` resolves when the renderer waits for its next frame. */
class SteppedClock implements Clock {
  #now = new Date('2026-09-11T10:00:30Z').getTime();
  #wake: (() => void) | undefined;
  #asleep = Promise.withResolvers<Millis>();

  now = () => new Date(this.#now);
  monotonic = () => millis(this.#now);

  sleep(span: Millis, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      signal?.addEventListener('abort', () => resolve());
      this.#asleep.resolve(span);
    });
  }

  /** Advances the clock and resolves with the pause after the next frame, if one was drawn. */
  async advance(span: Millis): Promise<Millis> {
    await this.#asleep.promise;
    this.#asleep = Promise.withResolvers();
    this.#now += span;
    this.#wake?.();
    return this.#asleep.promise;
  }

  /** Simulates the time that a write to a slow terminal takes. */
  pass(span: Millis): void {
    this.#now += span;
  }
}

function openRenderer(
  terminal = new FakeTerminal(),
  style = { isUtf8: false, hasColour: false },
  onInterrupt?: () => void,
) {
  const clock = new SteppedClock();
  const nothing = () => undefined;
  const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: nothing, ref: nothing, unref: nothing });
  const renderer = createTuiRenderer({ out: terminal, err: terminal, input, clock, onInterrupt, ...style });
  const show = (...events: Event[]) => {
    for (const [index, event] of events.entries()) renderer.show(stamp(event, index));
  };
  /** Advances time until the terminal matches the pattern. */
  const see = async (pattern: RegExp) => {
    while (!pattern.test(terminal.text)) {
      await clock.advance(seconds(1));
      await setImmediate();
    }
  };
  return { face: renderer, terminal, clock, input, show, see };
}

const done: Event = {
  type: 'step.done',
  step: 'install/cp-1',
  title: 'Install Talos',
  machine: 'cp-1',
  alreadyDone: false,
};
const failed: Event = {
  type: 'step.failed',
  step: 'install/node-1',
  title: 'Install Talos',
  machine: 'node-1',
  fault: sampleFault,
};
const finished: Event = { type: 'run.finished', outcome: '1 machine failed', exitCode: 6, fault: sampleFault };
const never = new AbortController().signal;

describe('the TUI renderer', () => {
  it('draws the rack state in place, with finished lines above it', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun);
    await clock.advance(seconds(1));
    show(done);
    await clock.advance(seconds(1));
    expect(terminal.text).toMatchInlineSnapshot(`
      "10:00:00 run      rackwright up rack.yaml: rack-7, 1 controlplane and 1 worker
      10:00:04 held     52:54:00:00:00:09 at 10.0.0.109: not in the rack file
      10:00:07 plan     proposed plan:
      Plan 3f9c2a10b7d8 for rack-7

      cp-1 (controlplane): 10.0.0.101 -> 10.0.0.11
          uuid 4c4c4544-0042-3510-8052-b4c04f593101, mac 52:54:00:00:00:01
          writes /dev/nvme0n1, serial S64FNX0R900001, 480 GB SAMSUNG
            MZQL2480HCJR-00A07
          no existing data detected

      node-1 (worker): 10.0.0.102 -> 10.0.0.12
          uuid 4c4c4544-0042-3510-8052-b4c04f593102, mac 52:54:00:00:00:02
          writes /dev/sda, serial WD-WX42D70LAKF3, 1.92 TB
          !! DESTROYS existing data: gpt, ext4 on sda2, lvm2-pv on sda3

      Steps (each starts when its dependencies are done):
        1. cp-1, node-1: Install Talos
        2. Bootstrap etcd

      2 disks will be written.
      !! DATA WILL BE LOST on 1 disk:
         node-1 serial WD-WX42D70LAKF3: gpt, ext4 on sda2, lvm2-pv on sda3
      10:00:08 approved plan 3f9c2a10b7d8
      10:00:00 done     cp-1: Install Talos (0s)
      rack-7   up: 1 of 3 steps in 32s
          NAME               DONE   STEP                  ELAPSED
      > = 52:54:00:00:00:09         held
            10.0.0.109: not in the rack file
        @ eth1                      serving boots
            at 10.0.0.1; last talos-amd64.efi to 10.0.0.101, 91.2 MB
        . rack-7             0/1    next: Bootstrap etcd
        o node-1             0/1    next: Install Talos
        + cp-1               1/1    done"
    `);
    await renderer.close();
  });

  it('updates the elapsed time of a step without new events', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun);
    await clock.advance(seconds(1));
    expect(terminal.text).toMatch(/cp-1 +0\/1 +Install Talos +22s\s/);
    await clock.advance(seconds(61));
    expect(terminal.text).toMatch(/cp-1 +0\/1 +Install Talos +1m23s\s/);
    expect(terminal.text).not.toContain(' 22s');
    await renderer.close();
  });

  it('leaves the final state and all finished lines on the terminal when it closes', async () => {
    const { terminal, show, face: renderer } = openRenderer();
    show(...sampleRun, done, failed, finished);
    await renderer.close();
    expect(terminal.text).toContain('failed   node-1: Install Talos: not done after 15m00s');
    expect(terminal.text.match(/core\/step-timeout/g)).toHaveLength(1);
    expect(terminal.text).toMatch(/rack-7 .*1 machine failed\n/);
    expect(terminal.text).toMatch(/\+ cp-1 +1\/1 +done$/m);
  });

  it('fits 80 columns and leaves the last one unused', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun, failed, { type: 'file.written', what: 'kubeconfig', path: `/${'x'.repeat(200)}` });
    await clock.advance(seconds(1));
    await renderer.close();
    expect(terminal.widest).toBeLessThan(80);
  });

  it('does not use the alternate screen, erase scrollback or use colour when disabled', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun, failed);
    await clock.advance(seconds(1));
    await renderer.close();
    for (const sequence of ['\u001b[?1049h', '\u001b[?47h', '\u001b[2J', '\u001b[3J']) {
      expect(terminal.raw).not.toContain(sequence);
    }
    expect(terminal.raw).not.toMatch(/\u001b\[[\d;]*m/);
    expect(terminal.text).toMatch(/^[ -~\n]*$/);
  });

  it('uses colour when enabled', async () => {
    const {
      terminal,
      clock,
      show,
      face: renderer,
    } = openRenderer(new FakeTerminal(), { isUtf8: true, hasColour: true });
    show(...sampleRun, failed);
    await clock.advance(seconds(1));
    await renderer.close();
    expect(terminal.raw).toContain('\u001b[31m✗ ');
    expect(terminal.text).toMatch(/✗ node-1 +0\/1 +Install Talos/);
  });

  it('restores the cursor', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun);
    await clock.advance(seconds(1));
    await renderer.close();
    expect(terminal.raw.lastIndexOf('\u001b[?25h')).toBeGreaterThan(terminal.raw.lastIndexOf('\u001b[?25l'));
  });

  it('batches a hundred events into one frame after 100 ms', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun);
    expect(await clock.advance(millis(100))).toBe(100);
    const before = terminal.raw;
    for (let number = 0; number < 100; number += 1) {
      show({
        type: 'step.waiting',
        step: 'install/cp-1',
        title: 'Install Talos',
        machine: 'cp-1',
        reason: `${number} % written`,
      });
    }
    expect(terminal.raw).toBe(before);
    await clock.advance(millis(100));
    const frame = terminal.raw.slice(before.length);
    expect(frame).toContain('99');
    expect(frame.match(/% written|\d+ %|99/g)).toHaveLength(1);
    await renderer.close();
  });

  it('draws less often when frames are slow, so that a serial line does not delay boots', async () => {
    const terminal = new FakeTerminal();
    const { clock, show, face: renderer } = openRenderer(terminal);
    const write = terminal._write.bind(terminal);
    terminal._write = (text, encoding, written) => {
      clock.pass(millis(15));
      write(text, encoding, written);
    };
    show(...sampleRun);
    expect(await clock.advance(millis(100))).toBeGreaterThan(100);
    await renderer.close();
  });

  it('limits output to 9600 baud even if writes return immediately', async () => {
    const style = { isUtf8: false, hasColour: false, bytesPerSecond: 960 };
    const { terminal, clock, show, face: renderer } = openRenderer(new FakeTerminal(), style);
    show(...sampleRun);
    const pause = await clock.advance(millis(100));
    expect(terminal.raw.length).toBeGreaterThan(960);
    expect(pause).toBeGreaterThanOrEqual(terminal.raw.length / 0.96);
    await renderer.close();
  });

  it('defaults to 80x24 when the terminal reports no size', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer(new FakeTerminal({ columns: 0, rows: 0 }));
    show(...sampleRun);
    await clock.advance(seconds(1));
    expect(terminal.text).toMatch(/\* cp-1 +0\/1 +Install Talos/);
    expect(terminal.widest).toBeLessThan(80);
    await renderer.close();
  });

  it('stops silently when the terminal is closed', async () => {
    const { terminal, clock, show, face: renderer } = openRenderer();
    show(...sampleRun);
    await clock.advance(seconds(1));
    terminal.destroy(new Error('write EIO'));
    show(done);
    await clock.advance(seconds(1));
    await expect(renderer.close()).resolves.toBeUndefined();
  });
});

describe('keys during a run', () => {
  it('open other pages and never end the run', async () => {
    const interrupt = vi.fn<() => void>();
    const { input, show, see, face: renderer } = openRenderer(undefined, undefined, interrupt);
    show(...sampleRun);
    await see(/\[3 run\]/);
    input.write('7');
    await see(/\[7 boot\]/);
    input.write('q');
    await see(/\. .*Ctrl-C/);
    await renderer.close();
    expect(interrupt).not.toHaveBeenCalled();
  });

  it('forward every Ctrl-C as an interrupt', async () => {
    const asked = [Promise.withResolvers<undefined>(), Promise.withResolvers<undefined>()];
    const {
      input,
      show,
      see,
      face: renderer,
    } = openRenderer(undefined, undefined, () => asked.shift()?.resolve(undefined));
    const [first, second] = asked;
    show(...sampleRun);
    await see(/\[3 run\]/);
    input.write('\u0003');
    await first?.promise;
    input.write('\u0003');
    await second?.promise;
    await renderer.close();
  });

  it('go to an open prompt, and leave no hints in the final output', async () => {
    const { terminal, input, show, see, face: renderer } = openRenderer(undefined, undefined, () => undefined);
    show(...sampleRun.slice(0, 8));
    await see(/\[3 run\]/);
    const answer = renderer.confirmPlan(samplePlan, { needsTypedNames: ['node-1'] }, never);
    await terminal.shows(/node-1\..*:$/);
    input.write('node-1\n');
    expect(await answer).toBe('yes');
    show({ type: 'plan.approved', plan: samplePlan.digest });
    await see(/\[3 run\]/);
    input.write('2');
    await see(/\[2 machines\]/);
    await renderer.close();
    expect(terminal.text).toMatch(/ {2}NAME/);
    expect(terminal.text).not.toMatch(/machines\]|Ctrl-C/);
  });

  it('stop with the terminal while the run continues', async () => {
    const { input, show, see, face: renderer } = openRenderer(undefined, undefined, () => undefined);
    show(...sampleRun);
    await see(/\[3 run\]/);
    input.destroy(new Error('read EIO'));
    show(done);
    await see(/\+ cp-1 +1\/1/);
    await expect(renderer.close()).resolves.toBeUndefined();
  });
});

describe('the prompt', () => {
  it('appears alone below the plan, and the TUI returns afterwards', async () => {
    const { terminal, clock, input, show, face: renderer } = openRenderer();
    show(...sampleRun.slice(0, 8));
    await clock.advance(seconds(1));
    const answer = renderer.confirmPlan(samplePlan, { needsTypedNames: ['node-1'] }, never);
    await terminal.shows(/node-1\..*:$/);
    expect(terminal.text).not.toContain('  NAME');
    expect(terminal.text.match(/S64FNX0R900001/g)).toHaveLength(1);
    input.write('node-1\n');
    expect(await answer).toBe('yes');
    show({ type: 'plan.approved', plan: samplePlan.digest });
    await clock.advance(seconds(1));
    expect(terminal.text).toContain('  NAME');
    expect(terminal.text.match(/S64FNX0R900001/g)).toHaveLength(1);
    await renderer.close();
  });

  it('is not overdrawn by new events', async () => {
    const { terminal, clock, input, show, face: renderer } = openRenderer();
    show(...sampleRun.slice(0, 8));
    await clock.advance(seconds(1));
    const answer = renderer.confirmPlan(samplePlan, { needsTypedNames: [] }, never);
    await terminal.shows(/\[y\/N\]$/);
    show({ type: 'machine.observed', machine: 'cp-1', address: '10.0.0.101', stage: 'rebooting' });
    const drawn = clock.advance(seconds(5));
    expect(terminal.text).toMatch(/\[y\/N\]$/);
    input.write('n\n');
    expect(await answer).toBe('no');
    await drawn;
    expect(terminal.text).toMatch(/~ cp-1 +0\/1 +next: Install Talos/);
    await renderer.close();
  });

  it('does not block the renderer from closing', async () => {
    const { terminal, show, face: renderer } = openRenderer();
    show(...sampleRun.slice(0, 8));
    const answer = renderer.confirmPlan(samplePlan, { needsTypedNames: [] }, never);
    await terminal.shows(/\[y\/N\]$/);
    await renderer.close();
    expect(await answer).toBe('no');
  });
});
