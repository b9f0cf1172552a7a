import { create } from '@bufbuild/protobuf';
import { afterEach, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import type { TalosEvent } from '../../talos/client/talos-event.ts';
import {
  ApplyConfigurationRequestSchema,
  ApplyConfigurationRequest_Mode as Mode,
} from '../../talos/gen/machine/machine_pb.ts';
import { BlockDeviceWipeRequestSchema } from '../../talos/gen/storage/storage_pb.ts';
import { connectTalos, type TalosClient } from '../../talos/index.ts';
import { probeCertificate } from '../../talos/wire/probe-certificate.ts';
import { storageHandlers } from '../api/services/other-services.ts';
import { applyConfiguration } from '../config/apply-configuration.ts';
import { etcdOnVip, type LoneNode, startLoneNode } from '../lone-node.fixture.ts';

const text = async (pieces: AsyncIterable<Uint8Array>) => Buffer.concat(await Array.fromAsync(pieces)).toString();

describe('a simulated Talos node', () => {
  const open: { close(): unknown }[] = [];
  afterEach(async () => {
    for (const one of open.splice(0)) await one.close();
  });

  const start = async (
    options: Omit<Parameters<typeof startLoneNode>[0], 'net' | 'talosVersion'> & { talosVersion?: string },
  ) => {
    const lone = await startLoneNode({ net: 105, talosVersion: 'v1.13.9', ...options });
    open.push(lone);
    return lone;
  };
  const connect = (lone: LoneNode, isConfigured: boolean, address = lone.address): TalosClient => {
    const client = connectTalos({ address, ...(isConfigured ? { keys: lone.keys } : {}) });
    open.unshift(client);
    return client;
  };
  /** Collects events from the start of the boot up to the awaited one. */
  const until = async (client: TalosClient, isLast: (event: TalosEvent) => boolean, actorId = '') => {
    const events: TalosEvent[] = [];
    for await (const event of client.events({ past: 'all', actorId })) {
      events.push(event);
      if (isLast(event)) break;
    }
    return events;
  };

  it('renews its key in maintenance mode within one boot, and logs each fingerprint', async () => {
    const lone = await start({ isInstalled: false });
    const at = { address: lone.address };
    const { fingerprint: before } = await probeCertificate(at);
    expect((await probeCertificate(at)).fingerprint).toBe(before);
    await lone.node.renewCertificate();
    const { fingerprint: after } = await probeCertificate(at);
    expect(after).not.toBe(before);
    const issued = /server certificate issued .*"fingerprint": "(.+)"/;
    expect(lone.node.kernelLog.last(-1).flatMap((line) => issued.exec(line)?.[1] ?? [])).toEqual([before, after]);
  });

  it('reports only by an event that an action is locked out by another', async () => {
    // Slow enough that the first action is still running when the second times out.
    const lone = await start({ isInstalled: true, speed: 20 });
    const client = connect(lone, true);
    const held = Promise.withResolvers<undefined>();
    lone.node.act({
      sequence: 'upgrade',
      actorId: 'first',
      stage: 'upgrading',
      prepare: () => held.promise,
      end: 'kexec',
    });
    const actor = await client.reboot();
    const [refusal] = await until(client, ({ type }) => type === 'sequence', actor);
    expect(refusal).toMatchObject({ sequence: 'reboot', action: 'NOOP', error: { code: 'LOCKED' }, actorId: actor });
    held.resolve(undefined);
  });

  it('lets a shutdown take over a boot that waits for its bootstrap', async () => {
    const lone = await start({ isInstalled: true });
    const { action } = lone.node;
    await connect(lone, true).shutdown();
    expect(await action).toMatchObject({ sequence: 'shutdown' });
  });

  it('lets a reboot take over a boot that waits for its bootstrap', async () => {
    const lone = await start({ isInstalled: true });
    const client = connect(lone, true);
    const next = lone.nextBoot();
    await client.reboot();
    expect((await next).stage).toBe('booting');
  });

  it('reports a failed install on a 1.13 control plane, and loses that log on reboot', async () => {
    const lone = await start({ isInstalled: false, speed: 5 });
    lone.inflict('install-fails', 1);
    const next = lone.nextBoot();
    await connect(lone, false).applyConfiguration({ config: lone.config, mode: 'AUTO' });
    const address = lone.address.replace('.1.', '.2.');
    await lone.served(address);
    const installing = connect(lone, true, address);
    const events = await until(installing, (event) => event.type === 'sequence' && event.error !== undefined);
    const log = await text(installing.dmesg());
    const isOfInstall = (event: TalosEvent) =>
      (event.type === 'task' && event.task === 'runningMaintenance') ||
      (event.type === 'sequence' && event.sequence === 'install');
    expect(events.filter(isOfInstall)).toMatchObject([
      { task: 'runningMaintenance', action: 'START' },
      { task: 'runningMaintenance', action: 'STOP' },
      { sequence: 'install', action: 'START' },
      {
        sequence: 'install',
        action: 'STOP',
        error: { code: 'FATAL', message: expect.stringContaining('pull') as string },
      },
    ]);
    expect(log).toMatch(/task install .* failed: failed to pull image/);
    const after = await next;
    expect(after.isConfigured).toBe(false);
    expect(after.kernelLog.last(-1).join('\n')).not.toContain('failed');
    expect(lone.disks[0]?.install).toBeUndefined();
  });

  it('fails to install from the plain 1.14 installer image, which was never published', async () => {
    const lone = await start({ isInstalled: false, talosVersion: 'v1.14.1' });
    const config = lone.config.replace(/factory\.talos\.dev\S+:v1\.14\.1/, 'ghcr.io/siderolabs/installer:v1.14.1');
    expect(config).not.toBe(lone.config);
    const next = lone.nextBoot();
    await connect(lone, false).applyConfiguration({ config, mode: 'AUTO' });
    expect((await next).isConfigured).toBe(false);
    expect(lone.disks[0]?.install).toBeUndefined();
  });

  it('keeps META after a failed installer, so the disk is in use and the next config installs nothing', async () => {
    const lone = await start({ isInstalled: false });
    lone.inflict('installer-fails', 1);
    const next = lone.nextBoot();
    await connect(lone, false).applyConfiguration({ config: lone.config, mode: 'AUTO' });
    expect((await next).meta).toBeDefined();
    await lone.served();
    const client = connect(lone, false);
    await expect(client.wipeDevices([{ name: 'nvme0n1' }])).rejects.toThrow(
      'blockdevice "nvme0n1" is in use by volume "META"',
    );
    const devices = [{ device: 'nvme0n1', skipVolumeCheck: true }];
    const call = { roles: [], signal: AbortSignal.abort(), afterReply: () => undefined };
    await storageHandlers(lone.node).blockDeviceWipe?.(create(BlockDeviceWipeRequestSchema, { devices }), call);
    expect(await client.cosiGet({ namespace: 'runtime', type: 'SystemDisks.block.talos.dev', id: 'system-disk' })).toBe(
      undefined,
    );
    await client.applyConfiguration({ config: lone.config, mode: 'AUTO' });
    const address = lone.address.replace('.1.', '.2.');
    await lone.served(address);
    expect([lone.node.stage, lone.disks[0]?.wipes]).toEqual(['booting', 1]);
    const after = lone.nextBoot();
    await connect(lone, true, address).reboot();
    expect((await after).meta).toBeUndefined();
  });

  it('skips the install when META and its partition exist, so the disk is written once', async () => {
    const lone = await start({ isInstalled: false });
    lone.inflict('installer-fails', 1);
    const next = lone.nextBoot();
    await connect(lone, false).applyConfiguration({ config: lone.config, mode: 'AUTO' });
    await next;
    await lone.served();
    await connect(lone, false).applyConfiguration({ config: lone.config, mode: 'AUTO' });
    await lone.served(lone.address.replace('.1.', '.2.'));
    expect([lone.disks[0]?.wipes, lone.disks[0]?.install?.config]).toEqual([1, lone.config]);
  });

  it.each([
    { talosVersion: 'v1.12.11', kept: true },
    { talosVersion: 'v1.13.9', kept: false },
  ])(
    'installs from a try-mode config in maintenance mode; $talosVersion keeps the config: $kept',
    async ({ talosVersion, kept }) => {
      const lone = await start({ isInstalled: false, talosVersion });
      const next = lone.nextBoot();
      // The Rackwright client refuses to send this request.
      const request = { data: Buffer.from(lone.config), mode: Mode.TRY };
      applyConfiguration(lone.node, create(ApplyConfigurationRequestSchema, request)).takeEffect();
      await next;
      expect(lone.disks[0]?.wipes).toBe(1);
      expect(lone.disks[0]?.install?.config !== undefined).toBe(kept);
    },
  );

  it('reboots only for changes that need it, and refuses another config until then', async () => {
    const lone = await start({ isInstalled: true, speed: 5 });
    const client = connect(lone, true);
    const apply = (config: string, mode: 'AUTO' | 'NO_REBOOT' | 'REBOOT') =>
      client.applyConfiguration({ config, mode });
    const quick = lone.config.replace('debug: false', 'debug: true');
    expect(await apply(quick, 'AUTO')).toMatchObject({ mode: 'NO_REBOOT' });
    expect(lone.node.config?.text).toBe(quick);
    const deep = quick.replace('diskQuotaSupport: true', 'diskQuotaSupport: false');
    expect(deep).not.toBe(quick);
    await expect(apply(deep, 'NO_REBOOT')).rejects.toMatchObject({ code: 'talos/refused' });
    const next = lone.nextBoot();
    expect(await apply(deep, 'AUTO')).toMatchObject({ mode: 'REBOOT' });
    await expect(apply(quick, 'AUTO')).rejects.toMatchObject({ code: 'talos/not-ready' });
    await next;
    expect(lone.disks[0]?.install?.config).toBe(deep);
  });

  it('rolls back an unconfirmed try-mode config, and is unreachable while it has the link down', async () => {
    const lone = await start({ isInstalled: true });
    const client = connect(lone, true);
    const cut = lone.config.replace('up: true', 'up: false');
    expect(cut).not.toBe(lone.config);
    // The response may be lost too.
    const pending = client.applyConfiguration({ config: cut, mode: 'TRY' }).catch(() => undefined);
    while (!lone.node.isCutOff) await lone.node.linkChanged;
    await lone.node.linkChanged;
    await Promise.all([pending, lone.served()]);
    expect([lone.node.config?.text, lone.node.kept, lone.disks[0]?.install?.config]).toEqual([
      lone.config,
      undefined,
      lone.config,
    ]);
  });

  it.each([
    { talosVersion: 'v1.13.9', says: 'a dry run cancels the try-mode rollback', survives: false, goesBackTo: 'first' },
    {
      talosVersion: 'v1.14.2',
      says: 'a dry run does not cancel the try-mode rollback',
      survives: true,
      goesBackTo: 'first',
    },
    {
      talosVersion: 'v1.14.3',
      says: 'a second try rolls back to the config from before both',
      survives: true,
      goesBackTo: '',
    },
  ])('$talosVersion: $says', async ({ talosVersion, survives, goesBackTo }) => {
    const lone = await start({ isInstalled: true, talosVersion });
    const client = connect(lone, true);
    const named = (name: string) =>
      name === '' ? lone.config : lone.config.replace('persist: true', `persist: true # ${name}`);
    await client.applyConfiguration({ config: named('first'), mode: 'TRY' });
    await client.applyConfiguration({ config: lone.config, mode: 'AUTO', dryRun: true });
    expect(lone.node.trial !== undefined).toBe(survives);
    await client.applyConfiguration({ config: named('second'), mode: 'TRY' });
    expect(lone.node.trial?.before.text).toBe(named(goesBackTo));
  });

  it('never reboots for a config on 1.14, and rejects the reboot mode', async () => {
    const lone = await start({ isInstalled: true, talosVersion: 'v1.14.0' });
    const client = connect(lone, true);
    const deep = lone.config.replace('diskQuotaSupport: true', 'diskQuotaSupport: false');
    await expect(client.applyConfiguration({ config: deep, mode: 'REBOOT' })).rejects.toMatchObject({
      code: 'talos/not-supported',
    });
    expect(await client.applyConfiguration({ config: deep, mode: 'AUTO' })).toMatchObject({ mode: 'NO_REBOOT' });
  });

  it('falls back to the previous version when an upgrade fails to boot', async () => {
    const lone = await start({ isInstalled: true });
    const client = connect(lone, true);
    lone.inflict('upgrade-panics', 1);
    const next = lone.nextBoot();
    await client.upgrade({ image: 'ghcr.io/siderolabs/installer:v1.13.99', force: true });
    expect((await next).version).toBe('v1.13.9');
    expect(lone.disks[0]?.install?.boot.next).toBe('Talos-v1.13.9.efi');
  });

  it('does not wipe its disks when a graceful reset cannot leave etcd', async () => {
    const lone = await start({ isInstalled: true, patch: etcdOnVip });
    const client = connect(lone, true);
    await client.bootstrap();
    while (lone.node.etcdMemberId === undefined) await lone.node.host.clock.sleep(millis(100));
    lone.node.host.fabric.etcd.clusters[0]?.add('cp-2', '127.105.2.12', false);
    const next = lone.nextBoot();
    await client.reset({ graceful: true, reboot: true, wipe: 'ALL' });
    await next;
    await lone.served();
    expect(lone.disks[0]?.install?.config).toBe(lone.config);
    const again = lone.nextBoot();
    await expect(
      client.reset({ graceful: false, reboot: true, wipe: 'SYSTEM_DISK', userDisks: ['/dev/nvme1n1'] }),
    ).rejects.toThrow();
    await client.reset({ graceful: false, reboot: true, wipe: 'ALL', userDisks: ['/dev/nvme1n1'] });
    expect((await again).isConfigured).toBe(false);
    expect(lone.disks.map(({ install, signatures }) => [install, signatures])).toEqual([
      [undefined, []],
      [undefined, []],
    ]);
  });
});
