import { expect, it } from 'vitest';
import type { Difference } from '../../status/drift/difference.ts';
import { irreversibleEffects } from './irreversible-effects.ts';

const change = (what: string, takes: Difference['takes'] = 'apply'): Difference => ({ part: 'config', what, takes });

it.each([
  [change('machine.sysctls.vm.swappiness'), []],
  [change('LinkConfig eth0 mtu'), []],
  [change('UserVolumeConfig data provisioning.minSize'), ['created partitions and volumes']],
  [change('machine.files[0].path', 'reboot'), ['written files', 'changes that need a reboot (machine.files[0].path)']],
  [change('cluster.inlineManifests[0].name'), ['created Kubernetes objects']],
])('lists what Talos would not revert: %o', (difference, message) => {
  expect(irreversibleEffects([difference])).toEqual(message);
});
