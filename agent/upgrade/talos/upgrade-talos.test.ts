import { describe, expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import { isInWindow, parseWindow } from '../../../core/values/time-window.ts';
import type { TalosClient } from '../../../talos/index.ts';
import { talosInstallerFailed, talosRefused, talosStreamTruncated } from '../../../talos/wire/talos-faults.ts';
import { UpgradableRack } from '../../../test/fakes/cluster/upgradable-rack.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { defaultPolicy } from '../default-policy.fixture.ts';

const call = { at: 'a machine', call: 'a call', reason: 'a reason' };
const worker = { only: ['node-1'] };

async function small(from = 'v1.13.8', to = 'v1.13.9') {
  const lab = await UpgradableRack.start(from, { controlPlanes: 1, workers: 1 });
  return { lab: lab.wants(to), talos: lab.talos('node-1') };
}

describe('a Talos upgrade', () => {
  it('takes 30 machines down one at a time, with a soak, over several maintenance windows', async () => {
    const lab = await UpgradableRack.start('v1.13.8', { controlPlanes: 3, workers: 27 });
    const window = parseWindow('22:00-04:00')!;
    const { pace } = defaultPolicy({ soak: minutes(20), window });
    expect(await lab.wants('v1.13.9').upgrade({ pace })).toBe('done');
    const { shutdowns } = lab;
    expect(shutdowns.map(({ name }) => [name, lab.talos(name).boot.written]).toSorted()).toEqual(
      lab.rack.spec.machines.map(({ name }) => [name, ['v1.13.9']]).toSorted(),
    );
    expect(shutdowns.filter(({ at, isSafe }) => !isSafe || !isInWindow(window, at))).toEqual([]);
    const gaps = shutdowns.slice(1).map(({ at }, index) => at.getTime() - shutdowns[index]!.at.getTime());
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(minutes(25));
    expect(Math.max(...gaps)).toBeGreaterThan(minutes(17 * 60));
    expect(lab.cordoned()).toEqual([]);
  });

  it('does not cordon a node whose installer is gone and cannot be pulled again', async () => {
    const lab = await UpgradableRack.start('v1.13.8', { controlPlanes: 3, workers: 0 });
    const cordoned = new Set<string>();
    lab.intercept = () => {
      for (const name of lab.cordoned()) cordoned.add(name);
      return lab.shutdowns.length === 0 ? {} : { pullImage: () => Promise.reject(talosRefused(call)) };
    };
    expect(await lab.wants('v1.13.9').upgrade(defaultPolicy({ soak: minutes(90) }))).toBe('talos/refused');
    expect([lab.shutdowns.length, cordoned.size, lab.cordoned()]).toEqual([1, 1, []]);
  });

  it('pulls the installer again if Talos deleted it during the drain', async () => {
    const { lab, talos } = await small();
    const { client } = lab.rack.kubernetes;
    const evict = client.evict.bind(client);
    client.evict = (...pod) => lab.rack.clock.sleep(minutes(80)).then(() => evict(...pod));
    expect([await lab.upgrade(worker), talos.version]).toEqual(['done', 'v1.13.9']);
  });

  it('writes only after the drain, and not at all if the drain times out', async () => {
    const { lab, talos } = await small();
    const { client } = lab.rack.kubernetes;
    const evict = client.evict.bind(client);
    const order: string[] = [];
    talos.boot.onWritten = () => void order.push('write');
    client.evict = async () => undefined;
    expect(await lab.upgrade(worker)).not.toBe('done');
    expect([order, lab.shutdowns]).toEqual([[], []]);
    client.evict = (...pod) => evict(...pod).finally(() => order.push('evict'));
    expect([await lab.upgrade(worker), order, lab.shutdowns.length]).toEqual(['done', ['evict', 'write'], 1]);
  });

  it('keeps a config document of an unknown kind, also when it has to change the config', async () => {
    const { lab, talos } = await small('v1.12.7');
    const { gateway: _, ...network } = lab.rack.spec.network;
    lab.rack.spec = { ...lab.rack.spec, network };
    const unknown = 'apiVersion: v1alpha1\nkind: FutureConfig\nname: one\n';
    Object.assign(talos, { hasGateway: false, config: `${talos.config}---\n${unknown}` });
    expect(await lab.upgrade(worker)).toBe('done');
    expect([talos.config.includes('TCPProbeConfig'), talos.config]).toEqual([true, expect.stringContaining(unknown)]);
  });

  it('compares the schematic that the machine runs, not only its version', async () => {
    const { lab, talos } = await small();
    await lab.upgrade(worker);
    expect([await lab.wants('v1.13.9', 'b').upgrade(worker), talos.boot.schematic?.[0]]).toEqual(['done', 'b']);
    talos.fallsBack = true;
    expect(await lab.wants('v1.13.9', 'c').upgrade(worker)).toBe('agent/fell-back');
  });

  it('refuses an image that lacks an extension that the machine runs', async () => {
    const { lab, talos } = await small();
    const observe = talos.observe.bind(talos);
    talos.observe = () => ({ ...observe(), image: { extensions: ['i915'] } });
    lab.rack.spec = { ...lab.rack.spec, talos: { version: 'v1.13.9' } };
    expect([await lab.upgrade(worker), talos.boot.written, lab.cordoned()]).toEqual([
      'agent/release-not-ready',
      [],
      [],
    ]);
  });

  it('refuses the installer of another platform before the drain', async () => {
    const { lab, talos } = await small();
    lab.intercept = (_name, client) => ({
      version: async () => ({ ...(await client.version()), platform: 'nocloud' }),
    });
    expect([await lab.upgrade(worker), talos.boot.written, lab.cordoned()]).toEqual([
      'agent/installer-of-other-platform',
      [],
      [],
    ]);
    lab.rack.spec = {
      ...lab.rack.spec,
      talos: { version: 'v1.13.9', installer: `factory.talos.dev/nocloud-installer/${'a'.repeat(64)}` },
    };
    expect(await lab.upgrade(worker)).toBe('done');
  });

  it('refuses an unsigned image for a machine with Secure Boot', async () => {
    const { lab, talos } = await small();
    const observe = talos.observe.bind(talos);
    talos.observe = () => ({ ...observe(), hardware: { secureBoot: true } });
    expect([await lab.upgrade(worker), talos.boot.written]).toEqual(['agent/release-not-ready', []]);
  });

  it('finishes on a machine that had a Talos diagnostic all along', async () => {
    const { lab, talos } = await small();
    talos.diagnostics = ['address-overlap'];
    expect([await lab.upgrade(worker), lab.cordoned()]).toEqual(['done', []]);
  });

  it('does not cordon a machine with a failed service, which would keep it from settling', async () => {
    const { lab } = await small();
    lab.intercept = (_name, client) => ({
      services: async () =>
        (await client.services()).map((one) => (one.id === 'kubelet' ? { ...one, state: 'Failed' } : one)),
    });
    expect(await lab.upgrade(worker)).toBe('core/step-timeout');
    expect(lab.rack.journal.pastOf('cordon/node-1')).toEqual({ uncertain: false, confirmed: false });
  });

  it('does not warn of evictions in a single-node cluster', async () => {
    const warningsWith = async (workers: number) => {
      const lab = await UpgradableRack.start('v1.13.8', { controlPlanes: 1, workers });
      expect(await lab.wants('v1.13.9').upgrade({ outageBecause: 'Sunday' })).toBe('done');
      return lab.warnings;
    };
    expect(await warningsWith(1)).toMatch(mentions('default/cp-1'));
    expect(await warningsWith(0)).not.toContain('default/cp-1');
  });

  it('drops the fallback entry before it adds a probe that the previous version cannot read', async () => {
    const { lab, talos } = await small('v1.12.7');
    const { gateway: _, ...network } = lab.rack.spec.network;
    lab.rack.spec = { ...lab.rack.spec, network };
    talos.hasGateway = false;
    const fallbacks: unknown[] = [];
    lab.intercept = (_name, client) => ({
      applyConfiguration(request) {
        fallbacks.push(talos.fallback);
        return client.applyConfiguration(request);
      },
    });
    expect([await lab.upgrade(worker), fallbacks]).toEqual(['done', [undefined]]);
  });
});

describe('a Talos upgrade of a GRUB machine', () => {
  /** The installer writes, or not, and then fails like this once. */
  async function failingOnce(writes: boolean, fault: Error) {
    const { lab, talos } = await small();
    talos.isGrub = true;
    lab.intercept = (_name, client): Partial<TalosClient> => ({
      async lifecycleUpgrade(request) {
        lab.intercept = () => ({});
        if (writes) await client.lifecycleUpgrade(request);
        if (writes) request.onLine?.('2026/01/01 00:00:00 writing /boot/grub/grub.cfg to disk');
        throw fault;
      },
    });
    return { lab, talos };
  }
  const installerFailed = talosInstallerFailed({ ...call, exitCode: 1, output: '' });
  const retry = { ...worker, retry: ['upgrade/node-1'] };

  it('writes once if a gate delays the reboot', async () => {
    const lab = await UpgradableRack.start('v1.13.8', { controlPlanes: 3, workers: 0 });
    const [talos, other] = [lab.talos('cp-1'), lab.rack.machine('cp-2')];
    talos.isGrub = true;
    talos.boot.onWritten = () => {
      lab.rack.machines.off(other);
      void lab.rack.clock.sleep(minutes(3)).then(() => lab.rack.machines.boot(other));
    };
    expect(await lab.wants('v1.13.9').upgrade({ only: ['cp-1'] })).toBe('done');
    expect([...talos.boot.files.values()]).toEqual(['v1.13.8', 'v1.13.9']);
  });

  it("stops if the installer's outcome is unknown, and only reboots on --retry", async () => {
    const { lab, talos } = await failingOnce(true, talosStreamTruncated(call));
    expect(await lab.upgrade(worker)).toBe('agent/install-outcome-unknown');
    expect(await lab.rollback('node-1')).toBe('agent/install-outcome-unknown');
    expect([await lab.upgrade(retry), talos.boot.written]).toEqual(['done', ['v1.13.9']]);
  });

  it('writes after a reboot has shown that the unknown attempt had no effect', async () => {
    const { lab, talos } = await failingOnce(false, talosStreamTruncated(call));
    const outcomes = [await lab.upgrade(worker), await lab.upgrade(retry), await lab.upgrade(retry)];
    expect(outcomes).toEqual(['agent/install-outcome-unknown', 'agent/fell-back', 'done']);
    expect([...talos.boot.files.values()]).toEqual(['v1.13.8', 'v1.13.9']);
  });

  it.each([
    [false, 'done'],
    [true, 'agent/install-outcome-unknown'],
  ])('after a failed installer that had switched the slot (%s), ends with %s', async (writes, outcome) => {
    const { lab, talos } = await failingOnce(writes, installerFailed);
    expect(await lab.upgrade(worker)).toBe('talos/installer-failed');
    expect([await lab.upgrade(worker), talos.boot.written]).toEqual([outcome, ['v1.13.9']]);
  });

  it('does not write again from another computer', async () => {
    const { lab, talos } = await failingOnce(true, talosStreamTruncated(call));
    await lab.upgrade(worker);
    await lab.forget('upgrade/node-1');
    expect([await lab.upgrade(worker), talos.boot.written]).toEqual(['agent/install-outcome-unknown', ['v1.13.9']]);
  });
});
