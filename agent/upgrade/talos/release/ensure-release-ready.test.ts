import { expect, it } from 'vitest';
import { faultFrom } from '../../../../core/fault.ts';
import { healthySpec } from '../../../../installer/preflight/testing/healthy-rack.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import { mentions } from '../../../../test/fakes/mentions.ts';
import type { ObservedMachine } from '../inspect-machines.ts';
import { ensureReleaseReady } from './ensure-release-ready.ts';

const built = { image: { extensions: ['drbd'] }, disks: [] };
const used = { disks: [{ name: 'drbd1000', signatures: [] }] };
const stopped = mentions('v1.14.4', 'n1', 'drbd_transport_tcp');

it.each([
  ['DRBD in its image', built, 'drbd', stopped],
  ['an unknown image and a DRBD volume', used, 'drbd', stopped],
  ['the DRBD transport module in its running config', built, 'drbd_transport_tcp', /^ready$/],
])('an upgrade to v1.14.4 of a machine with %s', async (_what, observation, module, end) => {
  const spec = { ...healthySpec, talos: { ...healthySpec.talos, installer: 'registry.lab/installer' } };
  const config = `version: v1alpha1\nmachine: { kernel: { modules: [{ name: ${module} }] } }\n`;
  const rack = {
    options: { rackFile: { spec }, emit: () => undefined },
    journal: { entries: [] },
    cluster: { kube: async () => ({ nodes: new Map([['n1', 'v1.35.0']]) }), talos: async () => config },
  } as unknown as OpenRack;
  const seen = {
    entry: { name: 'n1' },
    observation: { version: 'v1.13.9', ...observation },
  } as unknown as ObservedMachine;
  const message = await ensureReleaseReady(rack, [seen], 'v1.14.4').then(
    () => 'ready',
    (thrown: unknown) => faultFrom(thrown).message,
  );
  expect(message).toMatch(end);
});
