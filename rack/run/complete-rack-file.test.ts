import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { nodeWorld } from '../../bin/node-world.ts';
import type { Event } from '../../core/event.ts';
import { millis, minutes, seconds } from '../../core/values/millis.ts';
import { labMachines } from '../../simulator/lab-scenario.fixture.ts';
import { type SimRack, startRack } from '../../simulator/sim-rack.ts';
import { scaledClock } from '../../simulator/time/scaled-clock.ts';
import { shareTime } from '../../simulator/time/shared-time.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { parseRackFile } from '../file/parse-rack-file.ts';
import { completeRackFile } from './complete-rack-file.ts';
import type { RackOptions } from './open-rack.ts';

const ports = { dhcp: 24_097, proxyDhcp: 24_197, tftp: 24_297, http: 24_397 };
const speed = 20;

const rackFile = parseRackFile(
  'rack.yaml',
  stringify({
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'lab',
    talos: { version: 'v1.13.9' },
    kubernetes: { version: 'v1.34.1' },
    network: { interface: 'lo', subnet: '127.0.0.0/8', vip: '127.97.2.1' },
    boot: { uki: { amd64: 'uki.efi' }, ports },
    classes: {
      workers: {
        role: 'worker',
        disk: { maxSizeGB: 500 },
        selector: 'machine.disks.exists(d, d.serial.startsWith("node-")) && machine.links.size() == 1',
        count: 2,
        settleMinutes: 2,
        addresses: '127.97.2.50-127.97.2.59',
      },
    },
    machines: [
      {
        name: 'cp-1',
        role: 'controlplane',
        mac: '52:54:00:61:00:10',
        address: '127.97.2.10',
        disk: { serial: 'cp-1-disk-0' },
      },
    ],
    flux: { manifest: 'install.yaml', source: { kind: 'OCIRepository', url: 'oci://registry.example/lab', tag: 'v1' } },
  }),
);

describe('completeRackFile', () => {
  let directory: string;
  let rack: SimRack | undefined;
  let events: Event[];
  const leaving = new AbortController();

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'rackwright-classes-'));
    await writeFile(join(directory, 'uki.efi'), Buffer.alloc(40_000, 'x'));
    events = [];
  });

  afterEach(async () => {
    await rack?.close();
    rack = undefined;
    await rm(directory, { recursive: true });
  });

  const options = (): RackOptions => ({
    rackFile,
    directory,
    stateDirectory: directory,
    identityPath: join(directory, 'age.key'),
    cacheDirectory: join(directory, 'cache'),
    command: 'rackwright up rack.yaml',
    resumeCommand: 'rackwright up rack.yaml',
    readOnly: false,
    writer: { fence: () => 1, isCurrent: async () => true, raise: async () => undefined },
    retry: [],
    emit: (event) => events.push(event),
    pause: leaving.signal,
    stop: leaving.signal,
  });
  const time = shareTime({ speed });
  const world = { ...nodeWorld, clock: time.clock };
  afterAll(() => time.close());

  const powerOn = async () => {
    const { dhcp: dhcpPort, proxyDhcp: proxyDhcpPort, tftp: tftpPort } = ports;
    rack = await startRack(
      {
        machines: labMachines({ net: 97, controlPlanes: 1, workers: 2 }),
        bootServer: { address: '127.0.0.1', dhcpPort, proxyDhcpPort, tftpPort },
        lan: { dhcpServer: '127.97.0.2', prefixLength: 16 },
        speed,
        seed: 1,
        fluxInstallsCni: true,
      },
      time.clock,
    );
    rack.powerOn();
  };

  it('boots and inspects unknown machines, and adds those that match a class', async () => {
    await powerOn();
    const complete = await completeRackFile(options(), world, minutes(30));
    if (complete === 'interrupted') throw new Error('it left');
    expect(complete.spec.machines.map(({ name, mac, address, role }) => [name, mac, address, role])).toEqual([
      ['cp-1', '52:54:00:61:00:10', '127.97.2.10', 'controlplane'],
      ['workers-1', '52:54:00:61:00:20', '127.97.2.50', 'worker'],
      ['workers-2', '52:54:00:61:00:21', '127.97.2.51', 'worker'],
    ]);
    expect(events).toContainEqual(
      expect.objectContaining({
        type: 'step.waiting',
        step: 'choose/workers',
        reason: mentioning(0, 2),
      }),
    );
    expect(events).toContainEqual(expect.objectContaining({ reason: mentioning(2, '2m00s') }));
  });

  it('times out even while the classes are settling', async () => {
    await powerOn();
    // The timeout expires just as they start to settle.
    let late = 0;
    const clock = { ...scaledClock(world.clock, 1), monotonic: () => millis(world.clock.monotonic() + late) };
    const emit = (event: Event) => {
      if (event.type === 'step.waiting' && event.reason.includes('2m00s')) late = minutes(30);
    };
    await expect(completeRackFile({ ...options(), emit }, { ...world, clock }, minutes(30))).rejects.toMatchObject({
      code: 'installer/class-unfilled',
      message: mentioning(2, '2m00s'),
    });
  });

  it('reports what a class is waiting for on timeout, and returns on interrupt', async () => {
    await expect(completeRackFile(options(), world, seconds(1))).rejects.toMatchObject({
      code: 'installer/class-unfilled',
      exitCode: 6,
      message: mentioning(0, 2),
    });
    leaving.abort();
    expect(await completeRackFile(options(), world, minutes(30))).toBe('interrupted');
  });

  it('does not wait without a timeout', async () => {
    const complete = await completeRackFile(options(), world);
    expect(complete === 'interrupted' ? undefined : complete.spec.machines).toHaveLength(1);
  });
});
