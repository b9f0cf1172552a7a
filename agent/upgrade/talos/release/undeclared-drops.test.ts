import { expect, it } from 'vitest';
import type { Journal } from '../../../../core/journal/journal.ts';
import { upgradeTarget } from '../../../../rack/machines/upgrade-target.ts';
import { settingsOf } from '../../../../rack/memory/check-settings.ts';
import { exampleSpec } from '../../../../talos/testing/example-request.ts';
import { undeclaredDrops } from './undeclared-drops.ts';

const schematic = { customization: { systemExtensions: { officialExtensions: ['siderolabs/i915'] } } };
const image = { extensions: ['i915'] };
const plain = exampleSpec();
const withOwn = exampleSpec({ machine: { talos: { schematic } } });
const approved = (spec: typeof plain) =>
  [{ record: { type: 'plan.approved', settings: settingsOf(spec) } }] as unknown as Journal['entries'];

it('reports an extension that the rack file never had', () => {
  expect(undeclaredDrops(plain, plain.machines[0]!, image, approved(plain))).toEqual(['i915']);
});

it('allows one that the rack file had, or lists under dropExtensions', () => {
  expect(undeclaredDrops(plain, plain.machines[0]!, image, approved(withOwn))).toEqual([]);
  const listed = { talos: { ...plain.talos, dropExtensions: ['siderolabs/i915'] } };
  expect(undeclaredDrops(listed, plain.machines[0]!, image, [])).toEqual([]);
});

it("compares with the machine's own image", () => {
  expect(undeclaredDrops(withOwn, withOwn.machines[0]!, image, [])).toEqual([]);
  expect(upgradeTarget(withOwn, withOwn.machines[0]).image).toMatch(/^factory\.talos\.dev\/metal-installer\//);
});
