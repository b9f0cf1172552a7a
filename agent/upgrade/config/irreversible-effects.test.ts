import { expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { irreversibleEffects } from './irreversible-effects.ts';

const change = (what: string, takes: Difference['takes'] = 'apply'): Difference => ({ part: 'config', what, takes });

it.each([
  [change('machine.sysctls.vm.swappiness'), []],
  [change('LinkConfig eth0 mtu'), []],
  [change('UserVolumeConfig data provisioning.minSize'), [expect.any(String)]],
  [change('machine.files[0].path', 'reboot'), [expect.any(String), mentioning('machine.files[0].path')]],
  [change('cluster.inlineManifests[0].name'), [mentioning('Kubernetes')]],
])('lists what Talos would not revert: %o', (difference, message) => {
  expect(irreversibleEffects([difference])).toEqual(message);
});
