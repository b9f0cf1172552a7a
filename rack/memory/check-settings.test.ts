import { describe, expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import type { Memory } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { checkSettings, settingsAfter, settingsOf } from './check-settings.ts';
import { rackMemory } from './rack-memory.ts';

const machine = (name: string, more: object = {}) => ({
  name,
  role: 'worker',
  address: `10.0.0.${name.length}`,
  disk: {},
  ...more,
});
const spec = (more: object = {}): RackSpec =>
  ({
    talos: { version: 'v1.13.9', installer: 'i' },
    kubernetes: { version: 'v1.34.1' },
    network: { interface: 'eno1', vip: '10.0.0.9' },
    cluster: { cni: 'none' },
    machines: [machine('a'), machine('bb')],
    ...more,
  }) as unknown as RackSpec;

const patch = (text: string) => [{ inline: text }];

async function memoryWhere(...started: string[]) {
  return memoryOf(settingsOf(spec()), ...started);
}

async function memoryOf(settings: Memory, ...started: string[]) {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: new VirtualClock() });
  await journal.append({
    type: 'plan.approved',
    plan: 'd',
    by: 'flags',
    disks: {},
    found: {},
    settings,
  });
  for (const name of started) await journal.append({ type: 'step.started', step: `install/${name}` });
  return rackMemory(journal);
}

describe('checkSettings', () => {
  it.each<[string, object]>([
    ['nothing changed', {}],
    ['the boot interface changed', { network: { interface: 'eno2', vip: '10.0.0.9' } }],
    ['a machine was added', { machines: [machine('a'), machine('bb'), machine('ccc')] }],
    [
      'the role of an uninstalled machine changed',
      { machines: [machine('a'), machine('bb', { role: 'controlplane' })] },
    ],
    [
      'the patches of an uninstalled machine changed',
      { machines: [machine('a'), machine('bb', { patches: patch('x: 1') })] },
    ],
    ['the patches of a role with no installed machine changed', { patches: { controlplane: patch('x: 1') } }],
  ])('allows a run when %s', async (_what, change) => {
    const memory = await memoryWhere('a');
    expect(() => checkSettings(spec(change), memory)).not.toThrow();
  });

  it.each<[string, object, RegExp]>([
    ['the VIP', { network: { interface: 'eno1', vip: '10.0.0.8' } }, mentions('network.vip', '10.0.0.9', '10.0.0.8')],
    ['the CNI', { cluster: { cni: 'flannel' } }, mentions('cluster.cni', 'none', 'flannel')],
    [
      'the role of an installed machine',
      { machines: [machine('a', { role: 'controlplane' }), machine('bb')] },
      mentions('machines.a.role', 'worker', 'controlplane'),
    ],
    [
      'the network of an installed machine',
      { machines: [machine('a', { network: { mtu: 9000 } }), machine('bb')] },
      mentions('machines.a.network', '{"mtu":9000}'),
    ],
    [
      'the name of an installed machine',
      { machines: [machine('z'), machine('bb')] },
      mentions('machines.a.role', 'worker'),
    ],
    [
      'the mirrors',
      { registries: { mirrors: { '*': { endpoints: ['http://m'] } } } },
      mentions('registries', '{"mirrors"'),
    ],
    ['a patch for all machines', { patches: { all: patch('x: 1') } }, mentions('machines.a.patches.all', 1)],
    ['a role patch', { patches: { worker: patch('x: 1') } }, mentions('machines.a.patches.role', 1)],
    [
      'a patch of an installed machine',
      { machines: [machine('a', { patches: patch('x: 1') }), machine('bb')] },
      mentions('machines.a.patches.machine', 1),
    ],
  ])('rejects a run when %s changed', async (_what, change, words) => {
    const memory = await memoryWhere('a');
    expect(() => checkSettings(spec(change), memory)).toThrow(words);
  });

  it('allows any change before the first install starts', async () => {
    const memory = await memoryWhere();
    expect(() => checkSettings(spec({ cluster: { cni: 'flannel' }, machines: [] }), memory)).not.toThrow();
  });

  it('detects a changed patch without storing its text, which may contain a secret', async () => {
    const before = settingsOf(spec({ patches: { all: patch('machine: { env: { TOKEN: hunter2 } }') } }));
    expect(JSON.stringify(before)).not.toContain('hunter2');
    const memory = await memoryOf(before, 'a');
    const changed = spec({ patches: { all: patch('machine: { env: { TOKEN: hunter3 } }') } });
    expect(() => checkSettings(changed, memory)).toThrow(mentions('machines.a.patches.all', 1, 1));
  });

  it('ignores patches for a journal that predates patch digests', async () => {
    const before = Object.entries(settingsOf(spec())).filter(([path]) => !path.includes('.patches.'));
    const memory = await memoryOf(Object.fromEntries(before), 'a');
    expect(() => checkSettings(spec({ patches: { all: patch('x: 1') } }), memory)).not.toThrow();
  });
});

describe('settingsAfter', () => {
  it('records only the settings that were applied, and drops machines that are gone', async () => {
    const memory = await memoryWhere('a');
    const changed = spec({ talos: { version: 'v1.14.0' }, cluster: { cni: 'flannel' }, machines: [machine('a')] });
    const settings = settingsAfter(changed, memory, (path) => path.startsWith('talos.'));
    expect(settings).toMatchObject({ 'talos.version': 'v1.14.0', 'cluster.cni': 'none', 'machines.a.role': 'worker' });
    expect(settings).not.toHaveProperty(['machines.bb.role']);
  });
});

describe('settingsOf', () => {
  const built = (kernelArgument: string, metaValue = 'm', overlayOption = 'o') =>
    spec({
      talos: {
        version: 'v1.13.9',
        schematic: {
          overlay: { image: 'siderolabs/sbc', name: 'rpi', options: { key: overlayOption } },
          customization: {
            extraKernelArgs: [kernelArgument],
            meta: [{ key: 12, value: metaValue }],
            systemExtensions: { officialExtensions: ['siderolabs/drbd'] },
          },
        },
      },
    });
  const schematic = (of: RackSpec) => settingsOf(of)['talos.schematic'];

  it('stores only digests of schematic kernel arguments, META values and overlay options', () => {
    const kept = schematic(built('password=canary', 'canary', 'canary'));
    expect(kept).not.toContain('canary');
    expect(kept).toContain('siderolabs/drbd');
    expect(schematic(built('password=canary', 'canary', 'canary'))).toBe(kept);
    for (const other of [built('x', 'canary', 'canary'), built('password=canary', 'x', 'canary')])
      expect(schematic(other)).not.toBe(kept);
    expect(schematic(built('password=canary', 'canary', 'x'))).not.toBe(kept);
  });

  it('records the same default installer for every Talos version', () => {
    for (const version of ['v1.13.9', 'v1.14.0'])
      expect(settingsOf(spec({ talos: { version } }))['talos.installer']).toBe('ghcr.io/siderolabs/installer');
  });

  it('stores a schematic id unchanged, and nothing if there is no schematic', () => {
    expect(schematic(spec({ talos: { version: 'v1.13.9', schematic: 'ab' } }))).toBe('ab');
    expect(settingsOf(spec())).not.toHaveProperty(['talos.schematic']);
  });
});
