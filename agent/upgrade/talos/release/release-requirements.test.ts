import { describe, expect, it } from 'vitest';
import { noticeFor, type ReleaseFacts, releaseRequirements } from './release-requirements.ts';

const machine: ReleaseFacts = {
  from: 'v1.13.9',
  to: 'v1.14.8',
  kubernetes: 'v1.34.1',
  extensions: [],
  modules: [],
  usesIpvs: false,
};
const missing = (facts: Partial<ReleaseFacts>) =>
  releaseRequirements.flatMap((need) => (need.missing({ ...machine, ...facts }) === undefined ? [] : [need.id]));

describe('the requirements of a Talos version', () => {
  it.each([
    ['nothing for most machines', {}, []],
    ['a supported Kubernetes version', { kubernetes: 'v1.31.4' }, ['kubernetes-version']],
    ['a newer Kubernetes before v1.15', { to: 'v1.15.0', kubernetes: 'v1.32.9' }, ['kubernetes-version']],
    ['the DRBD transport module in early v1.14', { to: 'v1.14.4', extensions: ['drbd'] }, ['drbd-transport']],
    [
      'the extension that its data needs',
      { extensions: ['zfs'], inUse: ['zfs'], nextExtensions: [] },
      ['storage-extensions'],
    ],
    ['no unused extension', { extensions: ['zfs'], nextExtensions: [] }, []],
    ['no extension for data left by a previous install', { inUse: ['zfs'], nextExtensions: [] }, []],
    ['no explicit module from v1.14.5 on', { to: 'v1.14.5', extensions: ['drbd'] }, []],
    [
      'no module that the config already loads',
      { to: 'v1.14.4', extensions: ['drbd'], modules: ['drbd_transport_tcp'] },
      [],
    ],
    ['the IPVS modules before upgrading to v1.15', { to: 'v1.15.0', usesIpvs: true }, ['ipvs']],
    ['no IPVS modules if IPVS is unused', { to: 'v1.15.0', modules: [] }, []],
  ])('%s', (_what, facts, expected) => {
    expect(missing(facts)).toEqual(expected);
  });

  it('announces the new etcd metrics port only when upgrading to v1.14', () => {
    expect(noticeFor({ from: 'v1.13.9', to: 'v1.14.8' })).toMatch(/2383/);
    expect(noticeFor({ from: 'v1.14.7', to: 'v1.14.8' })).toBeUndefined();
  });
});
