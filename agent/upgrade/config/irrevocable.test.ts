import { expect, it } from 'vitest';
import type { Difference } from '../../status/drift/difference.ts';
import { irrevocableIn } from './irrevocable.ts';

const change = (what: string, takes: Difference['takes'] = 'apply'): Difference => ({ part: 'config', what, takes });

it.each([
  [change('machine.sysctls.vm.swappiness'), []],
  [change('LinkConfig eth0 mtu'), []],
  [change('UserVolumeConfig data provisioning.minSize'), ['partitions and volumes that it makes']],
  [change('machine.files[0].path', 'reboot'), ['files that it writes', 'what it boots for: machine.files[0].path']],
  [change('cluster.inlineManifests[0].name'), ['objects in Kubernetes that it creates']],
])('says before what Talos would not take back: %o', (difference, says) => {
  expect(irrevocableIn([difference])).toEqual(says);
});
