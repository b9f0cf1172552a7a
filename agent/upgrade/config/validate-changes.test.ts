import { describe, expect, it } from 'vitest';
import type { Difference } from '../../status/drift/difference.ts';
import { manualEditsGate, validateChanges } from './validate-changes.ts';

const change = (more: Partial<Difference>): Difference => ({
  part: 'config',
  what: 'machine.env.A',
  takes: 'apply',
  changedBy: 'rack-file',
  ...more,
});
const forLife = change({ part: 'machine', what: 'disk', takes: 'install' });
const edited = change({ changedBy: 'somebody' });
const reason = { overwriteBecause: 'was for a test' };
const codeOf = (differences: readonly Difference[], options = { overwriteBecause: undefined as string | undefined }) =>
  validateChanges('cp-1', differences, options)?.code;

describe('validateChanges', () => {
  it.each([
    { what: 'a change that needs no reboot', differences: [change({})], code: undefined },
    { what: 'a change that needs a reboot', differences: [change({ takes: 'reboot' })], code: undefined },
    {
      what: 'an immutable field together with other changes',
      differences: [forLife, change({})],
      code: 'agent/settings-for-life',
    },
    {
      what: 'a field that needs a newer Talos',
      differences: [change({ takes: 'upgrade' })],
      code: 'agent/settings-too-new',
    },
    { what: 'a value edited on the machine', differences: [edited], code: 'agent/settings-edited' },
    {
      what: 'a value of unknown origin',
      differences: [change({ changedBy: 'unknown' })],
      code: 'agent/settings-edited',
    },
    { what: 'only a Talos upgrade', differences: [change({ part: 'talos', takes: 'upgrade' })], code: undefined },
  ])('for $what is $code', ({ differences, code }) => {
    expect(codeOf(differences)).toBe(code);
  });

  it('passes when a reason is given, and records the reason', async () => {
    expect(codeOf([edited], reason)).toBeUndefined();
    const { signal } = new AbortController();
    expect(await manualEditsGate('cp-1', reason).check({ differences: [edited] }, signal)).toMatchObject({
      kind: 'pass',
      overridden: [{ check: 'edits', reason: 'was for a test' }],
    });
    expect(
      await manualEditsGate('cp-1', { overwriteBecause: undefined }).check({ differences: [edited] }, signal),
    ).toMatchObject({
      kind: 'stop',
    });
  });
});
