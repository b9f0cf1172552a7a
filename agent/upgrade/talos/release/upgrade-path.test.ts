import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { mentions } from '../../../../test/fakes/mentions.ts';
import { ensureDirectUpgrade, upgradePathTo } from './upgrade-path.ts';

describe('ensureDirectUpgrade', () => {
  it.each([
    ['v1.13.8', 'v1.13.9'],
    ['v1.13.9', 'v1.13.8'],
    ['v1.12.7', 'v1.13.9'],
  ])('allows %s to %s', (from, to) => {
    expect(() => ensureDirectUpgrade('cp-1', from, to)).not.toThrow();
  });

  it.each([
    ['v1.11.6', 'v1.13.9', mentions('v1.12.x')],
    ['v1.14.8', 'v1.13.9', mentions('v1.14.x')],
  ])('refuses %s to %s, and names the next step', (from, to, next) => {
    expect(() => ensureDirectUpgrade('cp-1', from, to)).toThrow(
      expect.objectContaining({ code: 'agent/upgrade-path', remedy: expect.stringMatching(next) as string }) as Error,
    );
  });
});

describe('upgradePathTo', () => {
  const seen = (...versions: readonly string[]) =>
    versions.map((version) => ({ observation: { version } as TalosObservation }));

  it('goes from the oldest machine through each skipped minor, using the given releases', () => {
    expect(upgradePathTo('v1.14.8', seen('v1.13.9', 'v1.11.6'), ['v1.13.4'])).toEqual([
      'v1.12.7',
      'v1.13.4',
      'v1.14.8',
    ]);
    expect(upgradePathTo('v1.14.8', seen('v1.13.9'), [])).toEqual(['v1.14.8']);
    expect(upgradePathTo('v1.14.8', seen('v1.11.6'), undefined)).toEqual(['v1.14.8']);
  });

  it('requires a release for an unknown minor', () => {
    expect(() => upgradePathTo('v1.99.0', seen('v1.14.8'), [])).toThrow(mentions('v1.15'));
  });
});
