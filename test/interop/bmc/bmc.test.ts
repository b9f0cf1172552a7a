import { X509Certificate } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { nodeRandom } from '../../../bin/adapters/host/node-random.ts';
import { runProgramFor } from '../../../bin/adapters/host/run-program.ts';
import { fetchPinned } from '../../../bin/adapters/sockets/http/request-pinned.ts';
import { serveHttp } from '../../../bin/adapters/sockets/http/serve-http.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { RunProgram } from '../../../core/ports.ts';
import { millis } from '../../../core/values/millis.ts';
import { ipmiConsole, ipmiPower, type MachinePower, redfishPower } from '../../../pxe/index.ts';
import { mediaServer } from '../../../rack/boots/media-server.ts';
import { loadFromMemory, smallRack } from '../../../rack/file/memory-rack.fixture.ts';
import { bootFromMenu } from '../../../rack/power/boot-from-menu.ts';
import { attachMediaStep } from '../../../rack/power/media-steps.ts';
import { powerOffStep } from '../../../rack/power/power-off.ts';
import { powerOnStep } from '../../../rack/power/power-on.ts';
import { maintenanceIdentity } from '../../../simulator/sim-pki.ts';
import { MemoryFiles } from '../../fakes/memory-files.ts';
import { freePorts } from '../../peers/free-ports.ts';
import { machineWithMenu } from './machine-with-menu.ts';
import { type BmcEmulator, bmcLogin, startIpmiSim, startSushy } from './start-bmcs.ts';

const { signal } = new AbortController();
const opened: { close(): Promise<void> }[] = [];
afterEach(async () => {
  for (const one of opened.splice(0).toReversed()) await one.close();
});

async function folder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'rackwright-bmc-'));
  opened.push({ close: () => rm(path, { recursive: true, force: true }) });
  return path;
}

/** Resolves once the BMC responds. */
async function answering(board: BmcEmulator, power: MachinePower): Promise<void> {
  opened.push(board);
  while (!(await power.status(signal).then(Boolean, () => false))) await nodeClock.sleep(millis(200));
}

/** Runs the real engine and returns the IDs of the completed steps. */
async function run(plan: Plan): Promise<readonly string[]> {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: nodeClock });
  const how = { journal, clock: nodeClock, emit: () => undefined, pollEvery: millis(500), pause: signal, stop: signal };
  const { done, failed } = await runPlan({ plan, ...how });
  expect(failed).toEqual([]);
  return done;
}

/**
 * ipmi_sim does not list its ciphers, so the suite is fixed; otherwise ipmitool would probe for 10 s before each call.
 */
const runIpmitool: RunProgram = ({ argv: [program = '', ...args], ...call }, stop) =>
  runProgramFor(undefined)({ ...call, argv: [program, '-C', '3', ...args] }, stop);

const entry = { name: 'cp-1' };
const common = { after: [], clock: nodeClock };

describe('a third-party BMC', () => {
  it('sushy-tools: Redfish finds the machine by UUID, sets its next boot, and powers it on and off', async () => {
    const [port = 0] = await freePorts(1);
    const identity = await maintenanceIdentity(['127.0.0.1'], nodeClock);
    const uuids = ['4c4c4544-0051-3010-8052-b4c04f4e3732', '4c4c4544-0051-3010-8052-b4c04f4e3733'] as const;
    const certificate = new X509Certificate(identity.cert).fingerprint256;
    const place = { address: '127.0.0.1', port, certificate, by: 'sushy-tools' };
    const powers = uuids.map((uuid) => redfishPower({ ...place, login: bmcLogin, uuid }, fetchPinned));
    const [power, other] = powers as [MachinePower, MachinePower];
    await answering(await startSushy(await folder(), { port, identity, uuids }), power);

    const wrong = redfishPower({ ...place, login: { user: 'operator', password: 'x' }, uuid: uuids[0] }, fetchPinned);
    await expect(wrong.on(signal)).rejects.toMatchObject({ code: 'pxe/power-login-refused' });
    await power.bootFromNetworkOnce(signal);
    expect(
      await run([
        powerOnStep({ ...common, entry, power, fromNetwork: { emit: (event) => expect.fail(JSON.stringify(event)) } }),
      ]),
    ).toEqual(['switch-on/cp-1']);
    expect([await power.status(signal), await other.status(signal)]).toEqual(['on', 'off']);
    await run([powerOffStep({ ...common, name: 'cp-1', power })]);
    expect(await power.status(signal)).toBe('off');
  });

  it('sushy-tools: fetches the ISO from the media server, ejects it, and reports its firmware', async () => {
    const [port = 0, mediaPort = 0] = await freePorts(2);
    const directory = await folder();
    await writeFile(join(directory, 'talos.iso'), 'an image');
    const boot = `boot: { through: virtual-media, virtualMedia: { iso: { amd64: talos.iso }, port: ${mediaPort} } }`;
    const { spec } = await loadFromMemory(`${smallRack.replace(/^boot: .*/m, boot)}    bmc: { address: 127.0.0.1 }\n`);
    const machine = spec.machines[0]!;
    const interfaces = () => [{ name: 'lo', ipv4: [{ address: '127.0.0.1', prefixLength: 8 }] }];
    const ports = { network: { interfaces, serveHttp }, files: nodeFiles, clock: nodeClock, random: nodeRandom };
    const place = { spec, directory, stateDirectory: directory, cache: undefined as never, emit: () => undefined };
    const server = mediaServer({ ...place, ...ports });
    opened.push(server);
    const identity = await maintenanceIdentity(['127.0.0.1'], nodeClock);
    const uuid = '4c4c4544-0051-3010-8052-b4c04f4e3732';
    const certificate = new X509Certificate(identity.cert).fingerprint256;
    const target = { address: '127.0.0.1', port, certificate, by: 'sushy-tools', login: bmcLogin, uuid };
    const power = redfishPower(target, fetchPinned);
    await answering(await startSushy(await folder(), { port, identity, uuids: [uuid] }), power);

    const drive = power.media!;
    const rack = { media: server, ports } as never;
    await run([attachMediaStep(rack, { entry: machine, power, drive }, [])]);
    const [url, fileName] = [await server.serve(machine), await server.fileNameOf(machine)];
    expect([server.wasRequested(machine), await drive.isInserted(fileName, signal)]).toEqual([true, true]);
    expect(await mediaServer({ ...place, ...ports }).fileNameOf(machine)).toBe(fileName);
    expect(await (await fetch(url, { headers: { range: 'bytes=3-' } })).text()).toBe('image');
    expect((await fetch(new URL('/talos.iso', url))).status).toBe(404);
    await drive.eject(fileName, signal);
    expect(await drive.isInserted(fileName, signal)).toBe(false);
    expect(await power.describe?.(signal)).toMatchObject({ firmwareVersion: '1.00', problems: [] });
  });

  it('OpenIPMI: an operator reads the power state although ipmitool warns of a failed request', async () => {
    const [port = 0, serialPort = 0] = await freePorts(2);
    let printed = '';
    const asOperator: RunProgram = async ({ argv: [program = '', ...args], ...call }, stop) => {
      const result = await runIpmitool({ ...call, argv: [program, '-L', 'OPERATOR', ...args] }, stop);
      printed = result.output;
      return result;
    };
    const place = { address: '127.0.0.1', port, login: bmcLogin, by: 'ipmi_sim' };
    await answering(
      await startIpmiSim(await folder(), { port, serialPort, machine: '' }),
      ipmiPower(place, runIpmitool),
    );
    expect([await ipmiPower(place, asOperator).status(signal), printed]).toEqual([
      'off',
      expect.stringContaining('failed'),
    ]);
  });

  it('OpenIPMI: reports its firmware version', async () => {
    const [port = 0, serialPort = 0] = await freePorts(2);
    const power = ipmiPower({ address: '127.0.0.1', port, login: bmcLogin, by: 'ipmi_sim' }, runIpmitool);
    await answering(await startIpmiSim(await folder(), { port, serialPort, machine: '' }), power);
    const report = await power.describe?.(signal);
    expect(report).toMatchObject({ firmwareVersion: '9.08', problems: [] });
    expect(report).not.toHaveProperty('biosVersion');
  });

  // ipmi_sim connects to the machine's serial port only every 10 s.
  it('OpenIPMI: selects the previous Talos version in the systemd-boot menu, skipping the reset entries', async () => {
    const [port = 0, serialPort = 0] = await freePorts(2);
    const place = { address: '127.0.0.1', port, login: bmcLogin, by: 'ipmi_sim' };
    const titles = ['v1.13.9', 'v1.13.8'].flatMap((version) => [
      `Talos (${version})`,
      `Talos (${version}) (Reset system disk)`,
    ]);
    const machine = await machineWithMenu(await folder(), titles);
    let shown = '';
    const tried = new AbortController();
    // The console stays open until the loader has printed its selection.
    const followConsole: ReturnType<typeof ipmiConsole> = (onText) =>
      ipmiConsole(place, runIpmitool)((text, press) => {
        shown += text;
        onText(text, press);
        if (/system-\d/.test(shown)) tried.abort();
      }, tried.signal);
    const power = { ...ipmiPower(place, runIpmitool), followConsole };
    opened.push({ close: async () => tried.abort() });
    await answering(await startIpmiSim(await folder(), { port, serialPort, machine }), power);
    await bootFromMenu({ ...entry, power, wanted: { version: 'v1.13.8', entry: undefined }, clock: nodeClock }, signal);
    expect(/system-\d/.exec(shown)?.[0]).toBe('system-2');
  });
});
