import { describe, expect, it } from 'vitest';
import { disk, healthySpec, observationOf } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { TalosClient } from '../../../talos/index.ts';
import { renderMachineConfig } from '../../../talos/index.ts';
import { fakeSecrets as secrets } from '../../../talos/testing/fake-secrets.ts';
import { trueRandom as random } from '../../../talos/testing/true-random.ts';
import { talosUnreachable } from '../../../talos/wire/talos-faults.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { applyMachineConfig } from './apply-machine-config.ts';
import type { ConfigDeps } from './config-deps.ts';

const [entry] = healthySpec.machines;
const configOf = (spec = healthySpec) =>
  renderMachineConfig({ spec, machine: entry!, secrets, link: 'eno1', installDisk: disk('S1') });
const patched = { ...healthySpec, patches: { all: [{ inline: { machine: { sysctls: { a: 'b' } } } }] } };
const unreachable = () => talosUnreachable({ at: '10.0.0.11:50000', call: 'Get', reason: 'no route to host' });
const { signal } = new AbortController();

/** A fake machine with these configs that records what it is sent. */
function machineWith({ active = configOf(), kept = undefined as string | undefined, isLostBy = false, isLostTo = '' }) {
  const sent: string[] = [];
  let isLost = false;
  const client = {
    cosiGet: async ({ id }: { id: string }) => {
      const spec = id === 'persistent' ? kept : active;
      return spec === undefined ? undefined : { spec };
    },
    cosiList: async () => [],
    readFile: async function* () {},
    version: async () => ({}),
    async applyConfiguration({ config, mode, dryRun }: { config: string; mode: string; dryRun?: boolean }) {
      if (dryRun === true) return;
      sent.push(mode);
      active = config;
      if (mode === 'NO_REBOOT') kept = config;
      else isLost = isLostBy;
      if (isLost) throw unreachable();
    },
  } as unknown as TalosClient;
  const deps = {
    spec: patched,
    secrets,
    random,
    clock: new VirtualClock(),
    memory: { sentConfig: () => undefined },
    recordConfig: async () => void sent.push('remembered'),
    find: async () =>
      observationOf(1, { mode: 'configured', stage: 'running', addresses: [{ link: 'eno1', cidr: '10.0.0.11/24' }] }),
    async reach({ via = [] }: { via?: readonly object[] }, use: (one: TalosClient) => Promise<unknown>) {
      if (isLost || (isLostTo === 'peers' && via.length > 0)) throw unreachable();
      return use(client);
    },
  } as unknown as ConfigDeps;
  return { sent, step: applyMachineConfig(entry!, deps, { after: [], gates: [] }) };
}

describe('applyMachineConfig', () => {
  it('applies a config in try mode first, and is done once it is persisted', async () => {
    const { sent, step } = machineWith({});
    await applyStep(step);
    expect(sent).toEqual(['remembered', 'TRY', 'NO_REBOOT']);
    expect(await step.check({ uncertain: true, confirmed: false }, signal)).toEqual({ kind: 'done' });
  });

  it.each([
    { who: 'this computer', more: { isLostBy: true } },
    { who: 'the other control planes', more: { isLostTo: 'peers' } },
  ])('does not persist a config that makes the machine unreachable from $who', async ({ more }) => {
    const { sent, step } = machineWith(more);
    await expect(applyStep(step)).rejects.toMatchObject({ code: 'agent/settings-reverted' });
    expect(sent).toEqual(['remembered', 'TRY']);
  });

  it('neither repeats nor reports as done a try that an earlier run left open', async () => {
    const { sent, step } = machineWith({ active: configOf(patched), kept: configOf() });
    const past = { uncertain: true, confirmed: false, memory: { bootMark: 'before' } };
    expect(await step.check(past, signal)).toMatchObject({ kind: 'todo' });
    await applyStep(step, past);
    expect(sent).toEqual(['NO_REBOOT']);
  });
});
