import { afterEach, describe, expect, it } from 'vitest';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { connectTalos } from '../../talos/index.ts';
import { pinTalos } from '../../talos/wire/pin-talos.ts';
import { probeCertificate } from '../../talos/wire/probe-certificate.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { startLoneNode } from '../lone-node.fixture.ts';
import { MessageQueue } from '../network/message-queue.ts';
import type { LineLog } from '../node/line-log.ts';
import type { MachineFault } from '../scenario.ts';
import { MachineTime } from './machine-time.ts';

const hour = 3_600;
const never = new AbortController().signal;

describe('the clock of a simulated machine', () => {
  const open: { close(): unknown }[] = [];
  afterEach(async () => {
    for (const one of open.splice(0)) await one.close();
  });

  const aheadOf = ({ clock }: MachineTime, truth: VirtualClock) =>
    (clock.now().getTime() - truth.now().getTime()) / 1000;
  const boot = async (time: MachineTime) => {
    let jumps = 0;
    await time.keep(async () => void (jumps += 1), never);
    return jumps;
  };

  it('is correct without a fault, and stays skewed while no NTP server is reachable', async () => {
    const truth = new VirtualClock();
    const right = new MachineTime(truth, undefined);
    expect([right.isInSync, aheadOf(right, truth), right.serverTime]).toEqual([true, 0, truth.now()]);
    const wrong = new MachineTime(truth, { kind: 'clock-skew', seconds: -hour });
    expect(await boot(wrong)).toBe(0);
    expect([wrong.isInSync, aheadOf(wrong, truth), wrong.serverTime]).toEqual([false, -hour, undefined]);
  });

  it('is corrected in the boot in which an NTP server responds, and stays correct', async () => {
    const truth = new VirtualClock();
    const time = new MachineTime(truth, { kind: 'clock-skew', seconds: hour, timeServer: { setsInBoot: 2 } });
    expect(await boot(time)).toBe(0);
    expect([time.isInSync, time.serverTime]).toEqual([false, undefined]);
    expect(await boot(time)).toBe(1);
    expect([time.isInSync, aheadOf(time, truth), time.epoch]).toEqual([true, 0, 1]);
    expect(await boot(time)).toBe(0);
  });

  it('is in sync but skewed when the NTP server is skewed', async () => {
    const truth = new VirtualClock();
    const time = new MachineTime(truth, { kind: 'clock-skew', seconds: hour, timeServer: 'agrees' });
    expect(await boot(time)).toBe(0);
    expect([time.isInSync, aheadOf(time, truth)]).toEqual([true, hour]);
    expect(time.serverTime).toEqual(time.clock.now());
  });

  /** Resolves when the line is in the log. */
  const logged = async (log: LineLog, text: string) => {
    const lines = new MessageQueue<string>(never);
    for (const line of log.last(-1)) lines.put(line);
    log.follow(lines);
    for await (const line of lines) if (line.includes(text)) return;
  };
  const start = async (seconds: number, isInstalled: boolean, timeServer?: 'agrees' | { setsInBoot: number }) => {
    const skew: MachineFault = { kind: 'clock-skew', seconds, ...(timeServer === undefined ? {} : { timeServer }) };
    const lone = await startLoneNode({ net: 107, talosVersion: 'v1.13.9', isInstalled, faults: { 'cp-1': [skew] } });
    open.push(lone);
    const client = connectTalos({ address: lone.address, ...(isInstalled ? { keys: lone.keys } : {}) });
    open.unshift(client);
    return { lone, client };
  };

  it("is reported by the API together with the NTP server's time", async () => {
    const { client } = await start(hour, false, 'agrees');
    const { local, ahead } = await client.time();
    // Two readings of one clock, which may be a millisecond apart.
    expect(Math.abs(ahead) / 1000).toBeLessThan(60);
    expect((local - nodeClock.now().getTime()) / 1000).toBeGreaterThan(hour - 60);
  });

  it('is not reported when no NTP server responds', async () => {
    const { client } = await start(hour, false);
    await expect(client.time()).rejects.toThrow('error querying NTP server');
  });

  it('dates the API certificate, which a client with a correct clock rejects', async () => {
    const { lone, client } = await start(hour, true);
    await expect(client.version()).rejects.toMatchObject({ code: 'talos/certificate-out-of-date' });
    await expect(probeCertificate({ address: lone.address })).resolves.toBeDefined();
  });

  it('does not block a client that pins the key of a not yet valid maintenance certificate', async () => {
    const { lone } = await start(hour, false, 'agrees');
    const { address } = lone;
    const { fingerprint } = await probeCertificate({ address });
    const pinned = await pinTalos({ address }, fingerprint);
    const client = connectTalos({ address, pinned });
    open.unshift(client);
    await expect(client.version()).resolves.toMatchObject({ tag: 'v1.13.9' });
    await lone.node.renewCertificate();
    const misled = connectTalos({ address, pinned });
    open.unshift(misled);
    await expect(misled.version()).rejects.toMatchObject({ code: 'talos/foreign-certificate' });
  });

  it('rejects a client certificate as not yet valid when it is behind', async () => {
    const { client } = await start(-hour, true);
    await expect(client.version()).rejects.toMatchObject({ code: 'talos/keys-expired' });
  });

  it('triggers a new API certificate when corrected, and only then lets etcd start', async () => {
    const { lone, client } = await start(hour, true, { setsInBoot: 1 });
    await logged(lone.node.kernelLog, 'the clock was set');
    await expect(client.version()).resolves.toMatchObject({ tag: 'v1.13.9' });
    await logged(lone.node.logOf('etcd'), 'Preparing');
    expect(lone.node.logOf('etcd').last(-1)[0]).toContain('Waiting for time sync');
  });

  it('blocks the etcd bootstrap while it is not in sync', async () => {
    const { lone, client } = await start(0, true);
    await logged(lone.node.logOf('cri'), 'Running');
    await expect(client.bootstrap()).rejects.toThrow('time is not in sync yet');
    expect(lone.node.unmet.map(({ name }) => name)).toContain('time');
  });
});
