import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { parseOverride } from './override.ts';

const machines = ['cp-1', 'cp-2'];

describe('parseOverride', () => {
  it('parses the check, an optional machine, and everything after = as the reason', () => {
    expect(parseOverride('cpu=lab', machines)).toEqual({ check: 'cpu', reason: 'lab' });
    expect(parseOverride('cpu@cp-2=a = b @ c', machines)).toEqual({
      check: 'cpu',
      machine: 'cp-2',
      reason: 'a = b @ c',
    });
  });

  it.each([
    ['cpus=x', mentions('cpus', 'cpu, memory')],
    ['=x', mentions('cpu, memory')],
    ['', mentions('cpu, memory')],
    ['cpu', mentions("--override cpu='")],
    ['cpu=  ', mentions("--override cpu='")],
    ['cpu@cp-2=', mentions("--override cpu='")],
    ['cpu@cp-9=x', mentions('cp-9', 'cp-1, cp-2')],
    ['cpu@=x', mentions('cp-1, cp-2')],
    ['vip@cp-1=x', mentions('vip', 'vip', '@cp-1')],
    ['install-disk=x', mentions('install-disk', 'install-disk')],
    ['install-disk-content@cp-1=x', mentions('install-disk-content', 'install-disk-content')],
    ['identity=x', mentions('identity', 'identity')],
    ['old-install=x', mentions('old-install', 'old-install')],
  ])('refuses %j', (text, words) => {
    const refused = expect.objectContaining({ code: 'installer/override-refused', exitCode: 4 }) as unknown;
    let thrown: unknown;
    try {
      parseOverride(text, machines);
    } catch (fault) {
      thrown = fault;
    }
    expect(thrown).toEqual(refused);
    const { message, remedy } = thrown as { message: string; remedy: string };
    expect(`${message} ${remedy}`).toMatch(words);
  });
});
