import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { addMachineEntry } from './add-entry.ts';

const entry = ['  # new', '  - name: node-9', '    address: 10.0.0.9'];
const linesOf = (text = '') => text.split('\n');

describe('adding a machine to a rack file', () => {
  it.each(['three-nodes', 'storage-rack'])('preserves every line of the example %s', (name) => {
    const text = readFileSync(`examples/${name}/rack.yaml`, 'utf8');
    const added = addMachineEntry(text, entry);
    const at = linesOf(added).indexOf('  # new');
    expect(linesOf(added).toSpliced(at, entry.length)).toEqual(linesOf(text));
    const { machines } = parse(added ?? '') as { machines: readonly { name: string }[] };
    expect(machines.at(-1)?.name).toBe('node-9');
  });

  it('indents the entry like the others and inserts it before the next key', () => {
    const text = 'machines:\n- name: a # first\n\n# of Flux\nflux: 1\n';
    expect(addMachineEntry(text, entry)).toBe(
      'machines:\n- name: a # first\n# new\n- name: node-9\n  address: 10.0.0.9\n\n# of Flux\nflux: 1\n',
    );
  });

  it('adds the first entry to an empty or missing list', () => {
    const machines = [{ name: 'node-9', address: '10.0.0.9' }];
    expect(parse(addMachineEntry('name: x\nmachines: []\nflux: 1\n', entry) ?? '')).toEqual({
      name: 'x',
      machines,
      flux: 1,
    });
    expect(parse(addMachineEntry('name: x\n', entry) ?? '')).toEqual({ name: 'x', machines });
  });

  it('returns undefined if the entry cannot be added without changing other lines', () => {
    expect(addMachineEntry('machines: [{ name: a }]\n', entry)).toBeUndefined();
    expect(addMachineEntry('machines:\n  - name: a\n    note: |+\n      text\n\n\nflux: 1\n', entry)).toBeUndefined();
  });
});
