import { describe, expect, it } from 'vitest';
import type { Event } from '../../../core/event.ts';
import { millis } from '../../../core/values/millis.ts';
import { sampleFault, viewAfter } from '../../testing/sample-run.ts';
import { renderPage } from '../frame/render-page.ts';
import type { KeyPress } from '../keys/key-press.ts';
import { pressKey } from '../keys/press-key.ts';
import { startNavigation } from '../navigation.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts } from '../sample-facts.fixture.ts';

const style = { isUtf8: true, hasColour: false };
const now = millis(Date.UTC(2026, 8, 11, 12));
const command = "rackwright up rack.yaml --yes --confirm cp-1 --retry=reset/cp-2 -o json --override 'cpu=a test'";
const argv = ['up', 'rack.yaml', '--override', 'cpu=a test'];
const step = { step: 'install/cp-1', title: 'Install Talos', machine: 'cp-1' };

const after = (...events: Event[]): RackFacts => ({
  ...sampleFacts,
  run: viewAfter({ type: 'run.started', command, rack: 'rack-7', machines: [] }, ...events),
});

function press(key: KeyPress, facts: RackFacts, cursor = '') {
  const browser = { ...startNavigation('run'), place: { page: 'run', filter: '', cursor } } as const;
  return pressKey(browser, key, { facts, now, style, rowsOnPage: 10 }).browser;
}

describe('a run that was killed', () => {
  const killed = after({ type: 'step.started', ...step });

  it('is not shown as active', () => {
    const rows = renderPage(startNavigation('run'), killed, { columns: 200, rows: 24 }, now, style);
    const text = rows.map((row) => row.map((one) => one.text).join('')).join('\n');
    expect(text).toMatch(/terminated unexpectedly[^]*\? cp-1 +0\/1 +Install Talos/);
  });

  it('is resumed with Enter, without its earlier confirmations', () => {
    expect(press({ name: 'enter' }, killed).proposal).toEqual({ words: argv });
  });

  it('cannot be resumed during another run, in read-only mode or from the folder of another rack', () => {
    const { rackFile: _, ...elsewhere } = killed;
    for (const facts of [{ ...killed, isRackBusy: true }, { ...killed, isReadOnly: true }, elsewhere])
      expect(press({ name: 'enter' }, facts).proposal).toBeUndefined();
  });
});

describe('a finished run', () => {
  const ended: Event = { type: 'run.finished', outcome: '1 machine failed', exitCode: 1 };
  const failedWith = (remedy: string, more: { retry?: string } = {}) =>
    after({ type: 'step.failed', ...step, fault: { ...sampleFault, remedy, ...more } }, ended);

  it('proposes its next command on Enter', () => {
    const facts = after({ ...ended, next: 'rackwright upgrade rack.yaml -y' });
    expect(press({ name: 'enter' }, facts).proposal).toEqual({ words: ['upgrade', 'rack.yaml'] });
  });

  it('proposes --retry for a non-idempotent step, with a caution', () => {
    const remedy = 'Check the machine before you repeat the step.';
    const { proposal } = press({ text: 't' }, failedWith(remedy, { retry: 'install/cp-1' }), 'cp-1');
    expect(proposal?.words).toEqual([...argv, '--retry', 'install/cp-1']);
    expect(proposal?.caution).toContain(remedy);
  });

  it('adds no --retry when rerunning the command is enough', () => {
    expect(press({ text: 't' }, failedWith('Run it again.'), 'cp-1').proposal?.words).toEqual(argv);
  });

  it('offers no retry when nothing failed', () => {
    const done = after({ type: 'step.done', ...step, alreadyDone: false }, ended);
    expect(press({ text: 't' }, done, 'cp-1').proposal).toBeUndefined();
  });
});
