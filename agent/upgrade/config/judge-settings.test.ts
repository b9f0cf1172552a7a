import { describe, expect, it } from 'vitest';
import type { Difference } from '../../status/drift/difference.ts';
import { editsGate, refusalOf } from './judge-settings.ts';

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
const codeOf = (differences: readonly Difference[], wish = { overwriteBecause: undefined as string | undefined }) =>
  refusalOf('cp-1', differences, wish)?.code;

describe('refusalOf', () => {
  it.each([
    { what: 'what a machine takes on while it runs', differences: [change({})], code: undefined },
    { what: 'what it boots for', differences: [change({ takes: 'reboot' })], code: undefined },
    {
      what: 'what it has for life, beside others',
      differences: [forLife, change({})],
      code: 'agent/settings-for-life',
    },
    {
      what: 'what only a newer Talos knows',
      differences: [change({ takes: 'upgrade' })],
      code: 'agent/settings-too-new',
    },
    { what: 'what somebody has changed on it', differences: [edited], code: 'agent/settings-edited' },
    { what: 'what nobody remembers', differences: [change({ changedBy: 'unknown' })], code: 'agent/settings-edited' },
    { what: 'nothing but an upgrade', differences: [change({ part: 'talos', takes: 'upgrade' })], code: undefined },
  ])('of $what is $code', ({ differences, code }) => {
    expect(codeOf(differences)).toBe(code);
  });

  it('gives way to a reason, which the journal keeps', async () => {
    expect(codeOf([edited], reason)).toBeUndefined();
    const { signal } = new AbortController();
    expect(await editsGate('cp-1', reason).check({ differences: [edited] }, signal)).toMatchObject({
      kind: 'pass',
      overridden: [{ check: 'edits', reason: 'was for a test' }],
    });
    expect(
      await editsGate('cp-1', { overwriteBecause: undefined }).check({ differences: [edited] }, signal),
    ).toMatchObject({
      kind: 'stop',
    });
  });
});
