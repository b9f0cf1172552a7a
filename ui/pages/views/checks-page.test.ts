import { describe, expect, it } from 'vitest';
import type { Event } from '../../../core/event.ts';
import type { GateResult } from '../../../core/plan/preview-gates.ts';
import { millis } from '../../../core/values/millis.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { viewAfter } from '../../testing/sample-run.ts';
import { pressKey } from '../keys/press-key.ts';
import { startNavigation } from '../navigation.ts';
import { textOf } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts } from '../sample-facts.fixture.ts';
import { contentAt } from '../visible-rows.ts';

const style = { isUtf8: true, hasColour: false };
const browser = startNavigation('checks');
const rowsOf = (facts: RackFacts) => contentAt(browser.place, facts, millis(0), style).rows;
const firstWords = (facts: RackFacts) => rowsOf(facts).map(({ cells }) => cells.slice(0, 2).map(textOf).join(' '));

/** Returns the command that `v` opens on the first row, or the message shown instead. */
function override(facts: RackFacts): string | undefined {
  const shown = { facts, now: millis(0), style, rowsOnPage: 10 };
  const { typing, word } = pressKey(browser, { text: 'v' }, shown).browser;
  return typing?.what === 'reason' ? typing.words.join(' ') : word;
}

const runOf = (command: string, ...checks: Event[]) => ({
  ...sampleFacts,
  run: viewAfter({ type: 'run.started', command, rack: 'rack-7', machines: [] }, ...checks),
});
const failed = {
  type: 'check.finished',
  check: 'cpu',
  machine: 'cp-1',
  status: 'fail',
  says: 'It has 1 core.',
} as const;
const gate = (more: Partial<GateResult>): GateResult => ({
  ...{
    gate: 'etcd-health',
    title: 'Etcd is well',
    status: 'stop',
    machines: ['cp-1'],
    says: 'It is full.',
    isFinal: false,
  },
  ...more,
});

describe('the checks page', () => {
  it('sorts blocking rows before healthy ones, across all sources', () => {
    const facts = {
      ...runOf('rackwright up', failed),
      checks: { value: [{ severity: 'ok', part: 'flux', kind: 'summary', says: 'All is applied.' }] },
      gates: { value: [gate({ gate: 'drbd', status: 'pass' }), gate({})] },
    } as const;
    expect(firstWords(facts)).toEqual(['failed cpu', 'stop etcd-health', 'ok flux', 'pass drbd']);
  });

  it('drops a failed check once it passes', () => {
    expect(rowsOf(runOf('rackwright up', failed, { ...failed, status: 'pass' }))).toEqual([]);
  });

  it('prefills the blocked command, leaving only the reason to type', () => {
    expect(override(runOf('rackwright up rack.yaml --yes', failed))).toBe('up rack.yaml --override cpu@cp-1=');
    expect(override(runOf('rackwright node replace cp-1 rack.yaml', failed))).toBe(
      'node replace cp-1 rack.yaml --override cpu@cp-1=',
    );
    expect(override({ ...sampleFacts, gates: { value: [gate({})] } })).toBe(
      'upgrade rack.yaml --override etcd-health=',
    );
  });

  it('keeps earlier overrides and drops earlier confirmations', () => {
    const command = 'rackwright up rack.yaml --override memory=enough -y --confirm cp-1';
    expect(override(runOf(command, failed))).toBe('up rack.yaml --override memory=enough --override cpu@cp-1=');
  });

  it('warns that gate results are missing, so that they are not assumed to pass', () => {
    const checks = { value: [{ severity: 'ok', part: 'flux', kind: 'summary', says: 'All is applied.' }] } as const;
    const caveatWith = (gates: RackFacts['gates']) =>
      contentAt(browser.place, { ...sampleFacts, checks, gates }, millis(0), style).caveat;
    expect(caveatWith({})).toEqual(expect.any(String));
    expect(caveatWith({ problem: 'cp-1 does not answer' })).toMatch(mentions('cp-1 does not answer'));
    expect(caveatWith({ value: [] })).toBeUndefined();
  });

  it('offers no override for checks that protect data', () => {
    const no = override(runOf('rackwright up', { ...failed, isFinal: true }));
    expect(no).toMatchInlineSnapshot(`"This row cannot be overridden."`);
    expect(override({ ...sampleFacts, gates: { value: [gate({ isFinal: true })] } })).toBe(no);
  });
});
