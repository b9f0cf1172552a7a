import { describe, expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import { type Navigation, startNavigation } from '../navigation.ts';
import { sampleFacts, sampleMachine } from '../sample-facts.fixture.ts';
import { actions } from './actions.ts';
import type { KeyEffect, KeyName, KeyPress } from './key-press.ts';
import { pressKey } from './press-key.ts';

const shown = { now: millis(0), style: { isUtf8: true, hasColour: false }, rowsOnPage: 10 };
const names: ReadonlySet<string> = new Set<KeyName>(['up', 'down', 'enter', 'escape', 'backspace', 'end', 'interrupt']);

/** Presses keys in order. Key names are pressed; other strings are typed character by character. */
function press(keys: readonly string[], { facts = sampleFacts, from = startNavigation('machines') } = {}) {
  let browser: Navigation = from;
  const deeds: KeyEffect[] = [];
  const presses = keys.flatMap((one): KeyPress[] =>
    names.has(one) ? [{ name: one as KeyName }] : Array.from(one, (text) => ({ text })),
  );
  for (const key of presses) {
    const pressed = pressKey(browser, key, { ...shown, facts });
    browser = pressed.browser;
    if (pressed.deed !== undefined) deeds.push(pressed.deed);
  }
  return { browser, deeds, place: browser.place };
}

describe('navigation keys', () => {
  it('open the selected machine and return to the same row', () => {
    expect(press(['down', 'enter']).place).toMatchObject({ page: 'machine', machine: 'node-1' });
    expect(press(['down', 'd']).place).toMatchObject({ page: 'machine', machine: 'node-1' });
    expect(press(['down', 'enter', 'escape']).place).toMatchObject({ page: 'machines', cursor: 'node-1' });
  });

  it('open a page by digit or name from any page', () => {
    expect(press(['5']).place.page).toBe('storage');
    expect(press([':journal', 'enter']).place.page).toBe('journal');
  });

  it('open another rack from the racks page', () => {
    const rack = { name: 'rack-9', now: 'idle', lastSeen: 'never', outcome: '' };
    const facts = { ...sampleFacts, racks: { value: [rack] } };
    expect(press(['1', 'end', 'enter'], { facts })).toMatchObject({
      place: { page: 'machines' },
      deeds: [{ kind: 'open', rack: 'rack-9' }],
    });
  });

  it('filter incrementally, and clear the filter on esc', () => {
    expect(press(['/node']).place.filter).toBe('node');
    expect(press(['/node', 'enter', 'enter']).place).toMatchObject({ page: 'machine', machine: 'node-1' });
    expect(press(['/node', 'enter', 'escape']).place.filter).toBe('');
    expect(press(['/nodf', 'backspace']).place.filter).toBe('nod');
  });

  it('quit on q, and on Ctrl-C even while typing', () => {
    expect(press(['q']).deeds).toEqual([{ kind: 'leave' }]);
    expect(press([':up', 'interrupt']).deeds).toEqual([{ kind: 'leave' }]);
  });
});

describe('action keys', () => {
  it('show the command and run it only on Enter', () => {
    const words = ['upgrade', 'rack.yaml', '--machine', 'cp-1'];
    expect(press(['u'])).toMatchObject({ browser: { proposal: { words } }, deeds: [] });
    expect(press(['u', 'enter']).deeds).toEqual([{ kind: 'run', words }]);
    expect(press(['u', 'u'])).toMatchObject({ browser: { word: 'Cancelled.' }, deeds: [] });
  });

  it('apply to all marked machines only if the command takes several', () => {
    expect(press([' ', ' ', 'u', 'enter']).deeds).toEqual([
      { kind: 'run', words: ['upgrade', 'rack.yaml', '--machine', 'cp-1', '--machine', 'node-1'] },
    ]);
    expect(press([' ', ' ', 'X', 'enter']).deeds).toEqual([]);
  });

  it('apply to all filtered machines once they are marked', () => {
    const facts = {
      ...sampleFacts,
      machines: { value: ['cp-1', 'node-1', 'node-2'].map((name) => sampleMachine(name)) },
    };
    expect(press(['/node', 'enter', '*', 'F', 'enter'], { facts }).deeds).toEqual([
      { kind: 'run', words: ['power', 'off', 'node-1', 'node-2', 'rack.yaml'] },
    ]);
  });

  it('ignore marks on the machine page', () => {
    expect(press([' ', 'X', 'enter']).deeds).toEqual([]);
    expect(press([' ', 'enter', 'X', 'enter']).deeds).toEqual([
      { kind: 'run', words: ['node', 'remove', 'node-1', 'rack.yaml'] },
    ]);
    expect(press([' ', 'enter', 'F', 'enter']).deeds).toEqual([
      { kind: 'run', words: ['power', 'off', 'node-1', 'rack.yaml'] },
    ]);
  });

  it('clear marks on esc and when switching racks', () => {
    const facts = { ...sampleFacts, racks: { value: [{ name: 'rack-9', now: 'idle', lastSeen: '', outcome: '' }] } };
    expect(press([' ', 'escape']).browser.marked.size).toBe(0);
    expect(press([' ', '1', 'end', 'enter'], { facts }).browser.marked.size).toBe(0);
  });

  it('run a command typed after a colon, with shell quoting', () => {
    expect(press([":backup etcd --to 'my backups'", 'enter']).deeds).toEqual([
      { kind: 'run', words: ['backup', 'etcd', '--to', 'my backups'] },
    ]);
  });

  it('run the suggested command of a check, but only display that of another program', () => {
    const line = (next: string) =>
      ({ severity: 'warning', part: 'etcd', kind: 'x', says: 'It is full.', next }) as const;
    const at = (next: string) => ({
      facts: { ...sampleFacts, checks: { value: [line(next)] } },
      from: startNavigation('checks'),
    });
    expect(press(['enter', 'enter'], at('rackwright recover rack.yaml')).deeds).toEqual([
      { kind: 'run', words: ['recover', 'rack.yaml'] },
    ]);
    const foreign = press(['enter', 'enter'], at('talosctl -n 10.0.0.11 dmesg'));
    expect(foreign).toMatchObject({ browser: { word: 'talosctl -n 10.0.0.11 dmesg' }, deeds: [] });
  });

  it('prompt for a required reason and pass it verbatim', () => {
    expect(press(['L', ' ', 'enter']).deeds).toEqual([]);
    expect(press(['L', "don't touch", 'enter']).deeds).toEqual([
      { kind: 'run', words: ['lock', 'cp-1', 'rack.yaml', '--reason', "don't touch"] },
    ]);
  });

  it('accept a discovered machine, but not one already in the rack file', () => {
    const { name: _, ...stranger } = sampleMachine('x', { macs: ['52:54:00:00:00:09'] });
    const facts = { ...sampleFacts, machines: { value: [sampleMachine('cp-1'), stranger] } };
    const words = ['node', 'accept', '52:54:00:00:00:09', 'rack.yaml'];
    expect(press(['down', 'e', 'enter'], { facts }).deeds).toEqual([{ kind: 'run', words }]);
    expect(press(['down', 'enter', 'e', 'enter'], { facts }).deeds).toEqual([{ kind: 'run', words }]);
    expect(press(['e', 'enter'], { facts }).deeds).toEqual([]);
  });

  it('offer only read-only actions in read-only mode', () => {
    const facts = { ...sampleFacts, isReadOnly: true };
    for (const { key, on } of actions.filter(({ onlyReads }) => onlyReads !== true))
      for (const page of on) expect(press([key, 'enter'], { facts, from: startNavigation(page) }).deeds).toEqual([]);
    const words = ['describe', 'machine', 'cp-1', 'rack.yaml', '-o', 'yaml'];
    expect(press(['y'], { facts }).deeds).toEqual([{ kind: 'run', words }]);
    expect(press([':reset cp-1', 'enter'], { facts }).deeds).toEqual([]);
  });

  it('are unique per page and do not shadow global keys', () => {
    for (const page of new Set(actions.flatMap(({ on }) => on))) {
      const keys = actions.filter(({ on }) => on.includes(page)).map(({ key }) => key);
      expect(new Set(keys).size, page).toBe(keys.length);
      expect(keys.filter((key) => '12345678?/:qsjkgGd* '.includes(key))).toEqual([]);
    }
  });
});
