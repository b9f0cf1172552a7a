import { describe, expect, it } from 'vitest';
import { millis } from '../../../core/values/millis.ts';
import { machineStates } from '../../run/machine-state.ts';
import { viewAfter } from '../../testing/sample-run.ts';
import { textOf } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { sampleFacts, sampleMachine } from '../sample-facts.fixture.ts';
import { racksPage } from './racks-page.ts';

const show = (more: Partial<RackFacts>) => {
  const facts = { ...sampleFacts, machines: {}, ...more };
  const { rows } = racksPage.content(facts, {}, millis(0), { isUtf8: true, hasColour: false });
  return rows.map(({ cells }) => cells.map(textOf).join('|'));
};
const known = (name: string) => ({ name, now: 'idle', lastSeen: 'never', outcome: '' });

describe('the racks page', () => {
  it('orders machines by rack and unit, top down, before any has responded', () => {
    const value = [
      { name: 'spare' },
      { name: 'low', rack: 'a2', unit: 3 },
      { name: 'far', rack: 'a10', unit: 1 },
      { name: 'high', rack: 'a2', unit: 40 },
    ];
    expect(show({ places: { value } })).toEqual([
      'a2|40|· high|loading|',
      'a2|3|· low|loading|',
      'a10|1|· far|loading|',
      '||· spare|loading|',
    ]);
  });

  it('omits positions if the rack file has none, and lists other racks last', () => {
    const places = { value: [{ name: 'cp-2' }, { name: 'cp-1' }] };
    const machines = { value: [sampleMachine('cp-1')] };
    const racks = { value: [known('rack-7'), known('rack-9')] };
    expect(show({ places, machines, racks })).toMatchInlineSnapshot(`
      [
        "· cp-2|not seen|",
        "✓ cp-1|ready|",
        "  other rack: rack-9|idle|last active never",
      ]
    `);
  });

  it('shows the switch ports that machines report', () => {
    const machines = {
      value: [{ ...sampleMachine('cp-1'), switchPorts: [{ link: 'eno1', switch: 'leaf-1', port: 'swp7' }] }],
    };
    expect(show({ places: { value: [{ name: 'cp-1' }] }, machines })).toEqual(['✓ cp-1|ready|leaf-1 swp7|']);
  });

  it('does not show state from the last run as current', () => {
    const machine = { name: 'cp-1', role: 'controlplane' };
    const run = viewAfter(
      { type: 'run.started', command: 'rackwright up rack.yaml', rack: 'rack-7', machines: [machine] },
      { type: 'machine.observed', machine: 'cp-1', address: '10.0.0.11', stage: 'running' },
    );
    const places = { value: [{ name: 'cp-1' }] };
    expect(show({ run, places, machines: { value: [] } })).toEqual([`· cp-1|${machineStates['not seen'].word}|`]);
    expect(show({ run, places, machines: { problem: 'no keys' } })).toEqual(['? cp-1|unknown|no keys']);
    expect(show({ run, places, isRackBusy: true })).toEqual(['● cp-1|running|']);
  });
});
