import { describe, expect, it } from 'vitest';
import { trueRandom } from '../testing/true-random.ts';
import { diffConfigs } from './diff-configs.ts';

const changedPaths = (before: string, after: string) =>
  diffConfigs(`version: v1alpha1\n${before}`, `version: v1alpha1\n${after}`, {
    minor: 'v1.13',
    random: trueRandom,
  }).map(({ path }) => path);

describe('diffConfigs by effective value', () => {
  it.each([
    [
      'cluster: {discovery: {enabled: true}}',
      'cluster: {discovery: {enabled: true, registries: {kubernetes: {}, service: {}}}}',
    ],
    ['machine: {type: worker}', 'machine: {type: worker, certSANs: [], token: ""}'],
    ['machine: {time: {bootTimeout: 2m}}', 'machine: {time: {bootTimeout: 2m0s}}'],
    ['machine: {time: {disabled: yes}}', 'machine: {time: {disabled: true}}'],
    ['machine: {files: [{permissions: 420}]}', 'machine: {files: [{permissions: 0o644}]}'],
    ['machine: {time: {servers: []}}', 'machine: {time: {}}'],
  ])('finds no change between %s and %s', (before, after) => {
    expect([changedPaths(before, after), changedPaths(after, before)]).toEqual([[], []]);
  });

  it.each([
    ['machine.time.bootTimeout', 'machine: {time: {bootTimeout: 2m}}', 'machine: {time: {bootTimeout: 2ms}}'],
    ['machine.nodeLabels.a', 'machine: {type: worker}', 'machine: {type: worker, nodeLabels: {a: ""}}'],
    ['machine.features.rbac', 'machine: {features: {}}', 'machine: {features: {rbac: false}}'],
    [
      'machine.systemDiskEncryption.state.keys[0].tpm',
      'machine: {systemDiskEncryption: {state: {keys: [{slot: 1}]}}}',
      'machine: {systemDiskEncryption: {state: {keys: [{slot: 1, tpm: {}}]}}}',
    ],
  ])('finds the change of %s', (path, before, after) => {
    expect(changedPaths(before, after)).toEqual([path]);
  });
});
