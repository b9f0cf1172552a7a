import { expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import type { Journal } from '../../../core/journal/journal.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { StorageRack } from '../../../test/fakes/storage-rack.ts';
import { linstorAnswer } from '../../../test/recorded/recorded-storage.ts';
import { nodeAddPlan } from '../../node/add/node-add-plan.ts';
import { rackOnPlan } from '../../power/rack/rack-plans.ts';
import { rebootPlan } from '../../power/reboot/run-reboot.ts';
import { proposeInService } from '../../recover/out-of-service/propose-service.ts';
import { configPlan } from '../../upgrade/config/config-plan.ts';
import { defaultPolicy } from '../../upgrade/default-policy.fixture.ts';
import { checkVolumesAfterReboot, pendingVolumeChecks } from './check-volumes-after-reboot.ts';

const { spec, client, linstor, clock } = new StorageRack({ pools: [{ model: 'a' }] });
linstor.volumes.make('orders', 'data', ['n2', 'n3']);
linstor.volumes.withoutDisk.set('orders n3', 'detached');
const entry = spec.machines[0]!;
const kube = <T>(use: (client: KubeClient) => T) => use(client);
const deps = { spec, clock, cluster: { kube }, claim: { step: { id: 'claim' }, gate: { id: 'cluster-claim' } } };
const watch = { rack: () => ({ machines: new Map() }) };
const rack = {
  ...deps,
  watch,
  options: { rackFile: { spec }, stateDirectory: '/state' },
  ports: { clock },
} as unknown as OpenRack;

it.each<[string, () => Plan | Promise<Plan>]>([
  ['a reboot', () => rebootPlan(rack, entry)],
  [
    'a reboot for a machine config change',
    () => configPlan([{ entry, differences: [], isCordoned: true }], deps as never, defaultPolicy()),
  ],
  ['a return to service', async () => (await proposeInService(rack, entry, {} as never)).plan()],
  [
    'rack on',
    () =>
      rackOnPlan(
        { workers: [], controlPlanes: [{ entry, power: {} as never, graceful: {} as never }], kube, clock },
        true,
      ),
  ],
])('%s waits for an unhealthy volume, even one with no replica on the machine', async (_what, plan) => {
  const [before, last] = (await plan()).slice(-2);
  expect(last?.after).toEqual([before?.id]);
  await expect(applyStep(last!)).rejects.toThrow(mentions('orders', 'n3', 'Diskless'));
});

it('node add waits for all volumes only if the machine already has replicas', async () => {
  const installing = { spec, kube, machine: () => ({ entry, clock, gates: [] }), talosconfig: {} };
  const [nodes, fresh, returned] = nodeAddPlan(installing as never, spec.machines.slice(0, 2)).slice(-3);
  expect(returned?.after).toEqual([nodes?.id]);
  await expect(applyStep(returned!)).rejects.toThrow(mentions('orders', 'n3', 'Diskless'));
  expect(await fresh?.check({} as never, new AbortController().signal)).toEqual({ kind: 'done' });
});

const cutOff = JSON.stringify(linstorAnswer('view-resources-disconnected'));

it.each<[RegExp, unknown, unknown]>([
  [/^(?!.*n\d).*LINSTOR/, [], []],
  [mentions('n1', 'OFFLINE'), [{ name: 'n1', connection_status: 'OFFLINE' }], []],
  [
    /StandAlone; .* storage repair/,
    linstorAnswer('nodes-online'),
    JSON.parse(cutOff.replace('Connecting', 'StandAlone')),
  ],
])('waits and names the cause (%#)', async (reason, nodes, resources) => {
  const answers: Record<string, unknown> = { '/v1/nodes': nodes, '/v1/view/resources': resources };
  const saying: KubeClient = { ...client, getFromService: async ({ path }) => answers[path] ?? [] };
  const [step] = checkVolumesAfterReboot('n1', { spec, kube: (use) => use(saying) }, []);
  await expect(applyStep(step!)).rejects.toThrow(reason);
});

it('checks volumes even without pools in the rack file, unless the Talos image has no DRBD', () => {
  const steps = (talos: object) =>
    checkVolumesAfterReboot('n1', { spec: { machines: [], talos: { version: 'v1.13.9', ...talos } }, kube }, []).length;
  expect([steps({}), steps({ installer: 'registry.lab/talos' })]).toEqual([0, 1]);
});

it('leaves the volume check to the next run if a run ends before it', () => {
  const entries = ['uncordon/n1', 'volumes-whole/n1', 'uncordon/n2'].map((step) => ({
    record: { type: 'step.started', step },
  }));
  expect(pendingVolumeChecks(spec, { entries } as unknown as Journal)).toEqual(['n2']);
});
