import { expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { settingWarnings } from './setting-warnings.ts';

it.each([
  [{ profile: 'minimal' }, ['platform.linstorTls']],
  [{ profile: 'distro' }, ['platform.linstorTls', 'platform.monitoring.etcd']],
  [{ profile: 'distro', linstorTls: true, monitoring: { agent: '10.0.0.1:9464' } }, ['platform.monitoring.etcd']],
  [{ profile: 'full', linstorTls: true, monitoring: { etcd: true } }, []],
  [{ profile: 'full', linstorTls: false, monitoring: { etcd: false } }, []],
  [{ profile: 'none' }, []],
  [{ profile: 'cozystack' }, []],
])('for %j, names the keys %j', (platform, keys) => {
  expect(settingWarnings(rackWith(platform)).map((warning) => /platform[\w.]+/.exec(warning)?.[0])).toEqual(keys);
});
