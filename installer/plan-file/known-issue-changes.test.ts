import { expect, it } from 'vitest';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { renderMachineConfig } from '../../talos/index.ts';
import { exampleRequest, exampleSpec } from '../../talos/testing/example-request.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { withKnownIssueChanges } from './known-issue-changes.ts';

const spec = exampleSpec({ network: { gateway: '10.0.0.1' } });
const request = exampleRequest('controlplane', spec);
const { name, role, address } = request.machine;
const view: PlanView = {
  rack: spec.name,
  digest: '',
  machines: [{ name, role, address, from: address, macs: [] }],
  steps: [{ id: 'settings', title: '', after: [] }],
};
const changesFor = async (config: string) =>
  (await withKnownIssueChanges(view, { spec, random: trueRandom, configOf: async () => config })).machines[0]?.changes;

it('shows the etcd change that up makes to a config of an early build', async () => {
  const early = 'advertisedSubnets:\n      - 10.0.0.0/24\n      - "!10.0.0.10/32"';
  const changes = await changesFor(renderMachineConfig(request).replace('subnet: 10.0.0.0/24', early));
  expect(changes).toContainEqual(expect.objectContaining({ path: 'cluster.etcd.subnet', after: '10.0.0.0/24' }));
});

it('shows no change for a current config', async () => {
  expect(await changesFor(renderMachineConfig(request))).toBeUndefined();
});
