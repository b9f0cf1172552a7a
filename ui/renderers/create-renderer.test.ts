import { PassThrough } from 'node:stream';
import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { millis } from '../../core/values/millis.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { sampleFault, samplePlan, sampleRun, stamp } from '../testing/sample-run.ts';
import type { RendererKind } from './choose-renderer.ts';
import { createRenderer } from './create-renderer.ts';

const clock = {
  now: () => new Date('2026-09-11T10:00:00Z'),
  monotonic: () => millis(0),
  sleep: (_span: number, signal?: AbortSignal) =>
    new Promise<void>((resolve) => signal?.addEventListener('abort', () => resolve())),
};

class Collected extends PassThrough {
  text = '';
  readonly isTTY: boolean;
  constructor(isTTY = false) {
    super();
    this.isTTY = isTTY;
    this.on('data', (chunk: Buffer) => {
      this.text += chunk.toString();
    });
  }
}

function rendererOf(kind: RendererKind, { isTTY = false } = {}) {
  const [out, err] = [new Collected(), new Collected()];
  const input = Object.assign(new PassThrough(), { isTTY });
  return { face: createRenderer({ kind, out, err, input, clock, isUtf8: false, hasColour: false }), out, err, input };
}

const failed: Event = {
  type: 'step.failed',
  step: 'install/cp-1',
  title: 'Install Talos',
  machine: 'cp-1',
  fault: sampleFault,
};
const never = new AbortController().signal;

it('all three renderers report failures and the outcome in the same words', async () => {
  const fault = { ...sampleFault, title: 'The disk is gone', remedy: 'Put it back.' };
  const ended: Event = { type: 'run.finished', outcome: '1 machine failed', exitCode: 6, next: 'rackwright up' };
  for (const kind of ['screen', 'plain', 'json'] as const) {
    const { face, out, err } = rendererOf(kind);
    for (const event of [...sampleRun, { ...failed, fault }, ended]) face.show(stamp(event));
    await face.close();
    for (const words of [fault.title, fault.remedy, '1 machine failed', /\b6\)|"exitCode":6/])
      expect(out.text + err.text, kind).toMatch(words);
  }
});

describe('the plain renderer', () => {
  it('writes lines to stdout and faults to stderr', async () => {
    const { face, out, err } = rendererOf('plain');
    for (const event of [...sampleRun, failed]) face.show(stamp(event));
    await face.close();
    expect(out.text).toContain('start    cp-1: Install Talos\n');
    expect(out.text).not.toContain(sampleFault.code);
    expect(err.text).toMatch(/cp-1: Install Talos: not done after[^]*core\/step-timeout\n$/);
  });

  it('shows the plan once and prompts on a visible stream', async () => {
    const { face, out, err, input } = rendererOf('plain', { isTTY: true });
    face.show(stamp({ type: 'plan.proposed', plan: samplePlan }));
    input.write('y\n');
    expect(await face.confirmPlan(samplePlan, { needsTypedNames: [] }, never)).toBe('yes');
    await face.close();
    expect(out.text.match(/S64FNX0R900001/g)).toHaveLength(1);
    expect(err.text).toMatch(/^[^\n]*\b2\b.*\[y\/N\] $/);
  });

  it('shows the plan before prompting if it has not been shown', async () => {
    const { face, out } = rendererOf('plain');
    expect(await face.confirmPlan(samplePlan, { needsTypedNames: ['node-1'] }, never)).toBe('no');
    await face.close();
    expect(out.text).toMatch(mentions('!!', 'WD-WX42D70LAKF3'));
  });

  it('writes nothing after it was closed', async () => {
    const { face, out } = rendererOf('plain');
    await face.close();
    face.show(stamp(failed));
    expect(out.text).toBe('');
  });
});

describe('the JSON renderer', () => {
  it('writes one object per event to stdout, and nothing else', async () => {
    const { face, out, err, input } = rendererOf('json', { isTTY: true });
    for (const event of [...sampleRun, failed]) face.show(stamp(event));
    input.write('node-1\n');
    expect(await face.confirmPlan(samplePlan, { needsTypedNames: ['node-1'] }, never)).toBe('yes');
    await face.close();
    const types = out.text
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { type: string }).type);
    expect(types).toEqual([...sampleRun, failed].map(({ type }) => type));
    expect(err.text).toMatch(mentions('!!', 'WD-WX42D70LAKF3'));
    expect(err.text).toMatch(/node-1.*: $/);
  });
});
