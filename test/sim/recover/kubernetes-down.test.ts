import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { connectKube } from '../../../cluster/index.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../site/expect-exit.ts';
import type { Site } from '../site/start-site.ts';
import { visitSite } from '../site/visit-site.ts';

const size = { controlPlanes: 3, workers: 0 };
const etcd = { subnet: { $patch: 'delete' }, advertisedSubnets: ['127.0.0.0/8'] };
/** A common setting that keeps etcd off the VIP. */
const deaf = (text: string) =>
  `${text}\n${stringify({ patches: { controlplane: [{ inline: { cluster: { etcd } } }] } })}`;

/** An installed rack whose Kubernetes API is down while etcd keeps running. */
const at = (number: number, visit: (site: Site) => Promise<void>, change = (text: string) => text) =>
  visitSite(
    number,
    {
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => change(resizeRackFile(text, size)),
    },
    async (site) => {
      expectExit(await site.up(), 0);
      await site.rack.setKubernetes('down');
      await visit(site);
    },
  );
const members = (site: Site) =>
  site.rack
    .statistics()
    .etcdMembers.map(({ hostname }) => hostname)
    .toSorted();
const nodes = async (site: Site) => {
  const kube = connectKube((await site.file('demo.kubeconfig')).text);
  const found = await kube.list('v1', 'Node');
  await kube.close();
  return found.map(({ metadata }) => metadata.name).toSorted();
};
const reboot = async (site: Site, ...names: readonly string[]) => {
  for (const name of names) await site.rack.machine(name).powerOff();
  for (const name of names) site.rack.machine(name).powerOn();
};

describe('while etcd is up and the Kubernetes API is down', () => {
  it.concurrent.each([
    { number: 203, how: 'reset', flags: [] },
    { number: 204, how: 'reset --dead', flags: ['--dead'] },
  ])('a control plane is removed by $how, and its Node is deleted once the API is back', ({ number, flags }) =>
    at(number, async (site) => {
      if (flags.length > 0) await site.rack.machine('cp-3').powerOff();
      const reset = () => site.run(['reset', 'cp-3', 'rack.yaml', ...flags, '--yes', '--confirm', 'cp-3']);
      const run = await reset();
      expectExit(run, 0);
      expect(members(site)).toEqual(['cp-1', 'cp-2']);
      expect(run.events.at(-1)).toMatchObject({
        outcome: expect.stringMatching(/Kubernetes API is unreachable, so Node cp-3 still exists/) as string,
        next: expect.stringMatching(/^rackwright reset cp-3/) as string,
      });
      await site.rack.setKubernetes('up');
      expect(await nodes(site)).toContain('cp-3');
      expectExit(await reset(), 0);
      expect(await nodes(site)).toEqual(['cp-1', 'cp-2']);
    }),
  );

  it.concurrent('other members remove a member that has rebooted and cannot find etcd', () =>
    at(
      205,
      async (site) => {
        await reboot(site, 'cp-3');
        expectExit(await site.run(['reset', 'cp-3', 'rack.yaml', '--yes', '--confirm', 'cp-3']), 0);
        expect(members(site)).toEqual(['cp-1', 'cp-2']);
      },
      deaf,
    ));

  it.concurrent('no member is removed, and a remedy is given, if no Talos node can find etcd', () =>
    at(
      206,
      async (site) => {
        await reboot(site, 'cp-1', 'cp-2', 'cp-3');
        const run = await site.run(['reset', 'cp-3', 'rack.yaml', '--yes', '--confirm', 'cp-3']);
        expectExit(run, 3, 'agent/etcd-out-of-reach');
        expect(members(site)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      },
      deaf,
    ));
});
