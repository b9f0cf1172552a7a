import { describe, expect, it } from 'vitest';
import { newsOf, type ReleaseFacts, releaseNeeds } from './release-needs.ts';

const machine: ReleaseFacts = {
  ...{ from: 'v1.13.9', to: 'v1.14.8', kubernetes: 'v1.34.1' },
  ...{ extensions: [], modules: [], usesIpvs: false },
};
const missing = (facts: Partial<ReleaseFacts>) =>
  releaseNeeds.flatMap((need) => (need.missing({ ...machine, ...facts }) === undefined ? [] : [need.id]));

describe('what a release needs first', () => {
  it.each([
    ['nothing for most machines', {}, []],
    ['a Kubernetes that it runs', { kubernetes: 'v1.31.4' }, ['kubernetes-version']],
    ['the newer Kubernetes before v1.15', { to: 'v1.15.0', kubernetes: 'v1.32.9' }, ['kubernetes-version']],
    ['the transport of DRBD in early v1.14', { to: 'v1.14.4', extensions: ['drbd'] }, ['drbd-transport']],
    [
      'the extension that keeps its data',
      { extensions: ['zfs'], inUse: ['zfs'], nextExtensions: [] },
      ['storage-extensions'],
    ],
    ['no extension that nothing uses', { extensions: ['zfs'], nextExtensions: [] }, []],
    ['no extension for what another life has left', { inUse: ['zfs'], nextExtensions: [] }, []],
    ['no module by name from v1.14.5 on', { to: 'v1.14.5', extensions: ['drbd'] }, []],
    ['no module that the config names', { to: 'v1.14.4', extensions: ['drbd'], modules: ['drbd_transport_tcp'] }, []],
    ['the modules of IPVS before v1.15', { to: 'v1.15.0', usesIpvs: true }, ['ipvs']],
    ['no IPVS that nobody uses', { to: 'v1.15.0', modules: [] }, []],
  ])('%s', (_what, facts, expected) => {
    expect(missing(facts)).toEqual(expected);
  });

  it('tells who scrapes etcd when its port changes, and not again', () => {
    expect(newsOf({ from: 'v1.13.9', to: 'v1.14.8' })).toMatch(/2383/);
    expect(newsOf({ from: 'v1.14.7', to: 'v1.14.8' })).toBeUndefined();
  });
});
