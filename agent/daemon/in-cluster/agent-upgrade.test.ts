import { expect, it, vi } from 'vitest';
import { faultFrom } from '../../../core/fault.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { configRecorder } from '../../../rack/memory/config-recorder.ts';
import { rackMemory } from '../../../rack/memory/rack-memory.ts';
import type { OpenRack, RackPorts } from '../../../rack/run/open-rack.ts';
import { describeOutcome, describeStop, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { renderMachineConfig } from '../../../talos/config/render-machine-config.ts';
import { exampleRequest } from '../../../talos/testing/example-request.ts';
import { fakeSecrets } from '../../../talos/testing/fake-secrets.ts';
import { trueRandom } from '../../../talos/testing/true-random.ts';
import { UpgradableRack } from '../../../test/fakes/cluster/upgradable-rack.ts';
import { rollOutConfig } from '../../upgrade/config/roll-out-config.ts';
import type { runUpgrade } from '../../upgrade/run-upgrade.ts';
import { upgradeTalos } from '../../upgrade/talos/upgrade-talos.ts';
import { type AgentRack, agentUpgrade } from './agent-upgrade.ts';

const names = ['cp-1', 'cp-2', 'cp-3'];

/** Three control planes with the configs of an install. The clock starts at midnight UTC. */
async function installed(version: string): Promise<UpgradableRack> {
  const lab = await UpgradableRack.start(version, { controlPlanes: 3, workers: 0 });
  change(lab, { talos: { version } });
  const { spec, journal, machines } = lab.rack;
  const record = configRecorder(spec, { memory: rackMemory(journal), secrets: { read: async () => fakeSecrets } });
  for (const machine of spec.machines) {
    const config = renderMachineConfig({
      ...exampleRequest('controlplane'),
      spec,
      machine,
      secrets: fakeSecrets,
      link: 'eth0',
    });
    lab.talos(machine.name).config = config;
    await record(machine.name, { config, running: '' });
  }
  const observe = machines.observe.bind(machines);
  machines.observe = (address) => ({ ...observe(address), addresses: [{ link: 'eth0', cidr: `${address}/24` }] });
  return lab;
}

/** Runs the Talos and config parts of the agent's upgrade on the in-memory rack. Like a pod, it has a talosconfig and no secrets. */
function runAgent(lab: UpgradableRack, { isDryRun = false } = {}) {
  const { clock, journal, machines, spec } = lab.rack;
  const ports = { clock, random: trueRandom } as unknown as RackPorts;
  const upgrade: typeof runUpgrade = async (options) => {
    const { emit, pause, stop } = options;
    const pod = {
      options,
      secrets: { read: async () => undefined, keys: async () => ({}), login: () => ({ roles: ['os:admin'] }) },
      pool: { mayProxy: () => true, connect: ({ address }: { address: string }) => machines.client(address) },
      execute: (plan: Plan) => runPlan({ plan, journal, clock, emit, pause, stop, pollEvery: seconds(30) }),
    };
    let last = describeOutcome({ kind: 'interrupted' }, '');
    const work = async (open: OpenRack): Promise<RunOutcome> => {
      const rack = { ...open, ...pod, ports: { ...open.ports, ...ports } } as unknown as OpenRack;
      for (const jobOf of [upgradeTalos, rollOutConfig]) {
        last = await jobOf(options)
          .work(rack)
          .then(
            (outcome) => describeOutcome(outcome, ''),
            (thrown: unknown) => describeStop(faultFrom(thrown)),
          );
        if (last.exitCode !== 0) break;
      }
      return { kind: 'shown', steps: 0 };
    };
    await lab.run(() => ({ steps: async () => [], work }), {});
    emit(last);
    return last.exitCode;
  };
  const run = { ownNode: undefined, hasDesiredStateChanged: async () => false, consumeRetry: vi.fn(), emit: vi.fn() };
  const rack = { rackFile: { spec }, stateDirectory: '/' } as AgentRack;
  return agentUpgrade(
    { rack, retry: [], signal: new AbortController().signal, ...(!isDryRun && { run }) },
    ports,
    upgrade,
  );
}

function change({ rack }: UpgradableRack, keys: object): void {
  rack.spec = { ...rack.spec, ...keys };
}

const withNameserver = (lab: UpgradableRack, address: string) =>
  change(lab, { network: { ...lab.rack.spec.network, nameservers: [address] } });
const configuredWith = (lab: UpgradableRack, text: string) =>
  names.filter((name) => lab.talos(name).config.includes(text));

it('plans a config change without applying it, applies it, and changes the same field again', async () => {
  const lab = await installed('v1.13.9');
  expect(await runAgent(lab, { isDryRun: true })).toEqual({ kind: 'finished' });
  for (const address of ['10.0.0.53', '10.0.0.54']) {
    withNameserver(lab, address);
    expect([await runAgent(lab, { isDryRun: true }), configuredWith(lab, address)]).toMatchObject([
      { kind: 'planned' },
      [],
    ]);
    expect([await runAgent(lab), configuredWith(lab, address)]).toEqual([{ kind: 'finished' }, names]);
  }
  expect(lab.shutdowns).toEqual([]);
});

it('fails rather than drop a config document that it does not know', async () => {
  const lab = await installed('v1.13.9');
  lab.talos('cp-2').config += '---\napiVersion: v1alpha1\nkind: FutureConfig\nname: one\n';
  withNameserver(lab, '10.0.0.53');
  expect(await runAgent(lab)).toMatchObject({ kind: 'failed', faults: [{ code: 'agent/settings-edited' }] });
  expect([configuredWith(lab, 'FutureConfig'), configuredWith(lab, '10.0.0.53')]).toEqual([['cp-2'], []]);
});

it('finishes the machine in progress when the window closes, and the others in the next window', async () => {
  const lab = await installed('v1.13.8');
  const { clock } = lab.rack;
  const upgraded = () => names.filter((name) => lab.talos(name).version === 'v1.13.9').length;
  change(lab, { talos: { version: 'v1.13.9' }, clusterAgent: { window: '00:00-00:03' } });
  expect(await runAgent(lab)).toEqual({ kind: 'yielded', reason: 'window' });
  expect([upgraded(), lab.cordoned(), clock.monotonic() < minutes(60)]).toEqual([1, [], true]);
  change(lab, { clusterAgent: { window: '01:00-03:00' } });
  await clock.sleep(minutes(60));
  expect(await runAgent(lab)).toEqual({ kind: 'finished' });
  expect(names.map((name) => lab.talos(name).boot.written)).toEqual(names.map(() => ['v1.13.9']));
});
