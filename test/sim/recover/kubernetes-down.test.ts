import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { connectKube } from '../../../cluster/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 0 };
const etcd = { subnet: { $patch: 'delete' }, advertisedSubnets: ['127.0.0.0/8'] };
/** A common setting that keeps etcd off the VIP. */
const deaf = (text: string) =>
  `${text}\n${stringify({ patches: { controlplane: [{ inline: { cluster: { etcd } } }] } })}`;

/** An installed rack whose Kubernetes API is down while etcd keeps running. */
const at = (number: number, visit: (testRack: TestRack) => Promise<void>, change = (text: string) => text) =>
  withTestRack(
    number,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => change(resizeRackFile(text, size)),
    },
    async (testRack) => {
      await testRack.rack.setKubernetes('down');
      await visit(testRack);
    },
  );
const members = (testRack: TestRack) =>
  testRack.rack
    .statistics()
    .etcdMembers.map(({ hostname }) => hostname)
    .toSorted();
const nodes = async (testRack: TestRack) => {
  const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
  const found = await kube.list('v1', 'Node');
  await kube.close();
  return found.map(({ metadata }) => metadata.name).toSorted();
};
const reboot = async (testRack: TestRack, ...names: readonly string[]) => {
  for (const name of names) await testRack.rack.machine(name).powerOff();
  for (const name of names) testRack.rack.machine(name).powerOn();
};

describe('while etcd is up and the Kubernetes API is down', () => {
  it.concurrent.each([
    { number: 203, how: 'reset', flags: [] },
    { number: 204, how: 'reset --dead', flags: ['--dead'] },
  ])('a control plane is removed by $how, and its Node is deleted once the API is back', ({ number, flags }) =>
    at(number, async (testRack) => {
      if (flags.length > 0) await testRack.rack.machine('cp-3').powerOff();
      const reset = () => testRack.run(['reset', 'cp-3', 'rack.yaml', ...flags, '--yes', '--confirm', 'cp-3']);
      const run = await reset();
      expectExit(run, 0);
      expect(members(testRack)).toEqual(['cp-1', 'cp-2']);
      expect(run.events.at(-1)).toMatchObject({
        outcome: mentioning('Kubernetes API', 'cp-3'),
        next: expect.stringMatching(/^rackwright reset cp-3/) as string,
      });
      await testRack.rack.setKubernetes('up');
      expect(await nodes(testRack)).toContain('cp-3');
      expectExit(await reset(), 0);
      expect(await nodes(testRack)).toEqual(['cp-1', 'cp-2']);
    }),
  );

  it.concurrent('other members remove a member that has rebooted and cannot find etcd', () =>
    at(
      205,
      async (testRack) => {
        await reboot(testRack, 'cp-3');
        expectExit(await testRack.run(['reset', 'cp-3', 'rack.yaml', '--yes', '--confirm', 'cp-3']), 0);
        expect(members(testRack)).toEqual(['cp-1', 'cp-2']);
      },
      deaf,
    ));

  it.concurrent('no member is removed, and a remedy is given, if no Talos node can find etcd', () =>
    at(
      206,
      async (testRack) => {
        await reboot(testRack, 'cp-1', 'cp-2', 'cp-3');
        const run = await testRack.run(['reset', 'cp-3', 'rack.yaml', '--yes', '--confirm', 'cp-3']);
        expectExit(run, 3, 'agent/etcd-out-of-reach');
        expect(members(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      },
      deaf,
    ));
});
