import { mkdtemp, rm, stat } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeFiles } from '../../bin/adapters/files/node-files.ts';
import { type BootTimelines, foldBoot, maintenanceConfigName } from '../../core/boots/boot-timeline.ts';
import { explainStall } from '../../core/boots/explain-stall.ts';
import type { StampedEvent } from '../../core/event.ts';
import { millis, minutes } from '../../core/values/millis.ts';
import { openUki } from '../../pxe/assets/read-uki.ts';
import { findLoaders } from '../../pxe/ipxe/find-loaders.ts';
import { maintenanceConfig, type Run, runs } from './firmware-runs.ts';
import { diskBootMessage, makeBiosDisk, makeEfiDisk } from './make-disk.ts';
import { makeUki } from './make-uki.ts';
import { lans, machineAddress, ownAddress } from './provisioning-network.ts';
import { renderCapture } from './render-capture.ts';
import { readVersions, renderFirmwarePage } from './render-firmware-page.ts';
import { type FirmwareAssets, type RunResult, runFirmware } from './run-firmware.ts';
import { signUki } from './sign-uki.ts';

/** Without no_timer_check, Linux fails its timer check and panics when QEMU is starved of CPU. */
const ofX64 = 'console=ttyS0 panic=1 no_timer_check';
const commandLines = {
  amd64: `${ofX64} rackwright.proof=embedded-in-the-uki`,
  arm64: 'console=ttyAMA0 panic=1 rackwright.proof=embedded-in-the-uki',
};
const diskCommandLine = `${ofX64} ${diskBootMessage.replaceAll(' ', '-')}`;
const root = join(import.meta.dirname, '..', '..');

let assets: FirmwareAssets;
const results = new Map(runs.map((run) => [run.id, Promise.withResolvers<RunResult>()]));

beforeAll(async () => {
  const directory = await mkdtemp(join(tmpdir(), 'rackwright-firmware-'));
  const ukis = {
    amd64: await makeUki(directory, 'amd64', commandLines.amd64),
    arm64: await makeUki(directory, 'arm64', commandLines.arm64),
  };
  const loaders = Object.fromEntries((await findLoaders(nodeFiles)).map(({ name, path }) => [name, path]));
  const disk = await makeUki(directory, 'amd64', diskCommandLine, { name: 'disk.efi' });
  assets = {
    directory,
    ukis,
    signed: await signUki(directory, ukis.amd64),
    loaders,
    disks: { bios: await makeBiosDisk(directory), efi: await makeEfiDisk(directory, disk) },
  };
  // The slow runs are last in the list and start first.
  const waiting = [...runs.entries()].toReversed();
  for (const { promise } of results.values()) promise.catch(() => undefined);
  const work = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [index, run] = next;
      const result = results.get(run.id);
      await runFirmware(run, index, assets).then(result?.resolve, result?.reject);
    }
  };
  for (let lane = 0; lane < Math.max(3, Math.floor(availableParallelism() / 2)); lane += 1) void work();
});

afterAll(async () => {
  await Promise.allSettled(results.values().map(({ promise }) => promise));
  await rm(assets.directory, { recursive: true, force: true });
});

const allTime = 1_200_000;
const named = (wanted: (run: Run) => boolean) =>
  runs.filter(wanted).map((run) => [`${run.way.name}, with a DHCP server that ${lans[run.lan].words}`, run] as const);
const resultOf = async ({ id }: Run): Promise<RunResult> => {
  const result = await results.get(id)?.promise;
  if (result === undefined) throw new Error(`there is no run ${id}`);
  return result;
};
const fails = ({ way, lan }: Run) => way.fails?.[lan] !== undefined;
const goesToDisk = ({ way }: Run) => way.intent?.kind === 'local-disk';
const boots = (run: Run) => !run.isUnknownMachine && !fails(run) && !goesToDisk(run);
const isMisdirected = (run: Run) => fails(run) && run.lan !== 'silent';
const servedIn = (lines: RunResult['lines']) => lines.filter((line) => line['type'] === 'file.served');

/** The timeline that `rackwright boot trace` reports ten minutes after the last event. */
function traceOf({ lines }: RunResult) {
  const events = lines.filter((line) => typeof line['type'] === 'string') as unknown as readonly StampedEvent[];
  const [timeline] = events.reduce<BootTimelines>((all, event) => foldBoot(all, event), new Map()).values();
  if (timeline === undefined) throw new Error('no boot was observed');
  const last = Date.parse(timeline.moments.at(-1)?.at ?? '');
  return { timeline, stall: explainStall(timeline, millis(last + minutes(10))) };
}

describe('firmware of a machine that should boot', () => {
  it.each(named(boots))(
    '%s',
    async (_, run) => {
      const { outcome, lines, mac, uuid } = await resultOf(run);
      const { way } = run;
      const architecture = way.files[0]?.includes('arm64') ? 'arm64' : 'amd64';
      const isIpxe = way.files.some((file) => file.endsWith('.ipxe'));
      // An EFI program receives its own name as its first argument, which the kernel ignores.
      const name = way.files.includes('snponly.efi') ? 'talos-amd64.linux ' : '';
      const config = /talos\.config=\S+ /.exec(outcome.kind === 'booted' ? outcome.commandLine : '')?.[0] ?? '';
      const commandLine = `${name}${isIpxe ? 'initrd=talos-amd64.initrd ' : ''}${config}${commandLines[architecture]}`;
      expect(outcome).toEqual({ kind: 'booted', commandLine });
      expect(config !== '').toBe(way.files.includes(maintenanceConfigName));
      const served = servedIn(lines);
      expect(served.map((line) => line['file'])).toEqual(way.files);
      const address = way.addressesTo === undefined ? machineAddress : ownAddress;
      for (const line of served) expect(line).toMatchObject({ complete: true, address });
      const given = way.isSigned ? assets.signed : assets.ukis[architecture];
      if (!isIpxe) expect(served[0]?.['bytes']).toBe((await stat(given)).size);
      const initrd = served.find((line) => line['file'] === 'talos-amd64.initrd');
      if (isIpxe) expect(initrd?.['bytes']).toBe((await openUki(nodeFiles, assets.ukis.amd64))?.initrd?.sizeBytes);
      // The firmware's reported identity and its address.
      expect(lines).toContainEqual(
        expect.objectContaining({ kind: 'boot', mac, ...(way.ownMac === undefined ? { uuid } : {}) }),
      );
      expect(lines).toContainEqual(expect.objectContaining({ kind: 'address', mac, address }));
    },
    allTime,
  );

  it.each(named(({ way }) => way.files.includes(maintenanceConfigName)))(
    '%s: fetches the config at the URL in its command line, and only once',
    async (_, run) => {
      const result = await resultOf(run);
      const [first, second] = [...result.console.matchAll(/CONFIG-\w+-TIME=(.*)=\r?\n/g)].map(([, text]) => text);
      expect(first).toBe(maintenanceConfig.trim());
      expect(second).toContain('404');
      expect(traceOf(result).timeline.moments.map(({ kind }) => kind)).toContain('configured');
      const [, secret = 'none'] = /\/config\/([\w-]+)/.exec(result.console) ?? [];
      const events = result.lines.filter((line) => typeof line['type'] === 'string' && line['type'].includes('.'));
      expect(JSON.stringify(events)).not.toContain(secret);
    },
    allTime,
  );
});

describe('an installed machine', () => {
  it.each(named(goesToDisk))(
    '%s',
    async (_, run) => {
      const { outcome, lines } = await resultOf(run);
      expect(outcome).toEqual({ kind: 'disk' });
      expect(servedIn(lines).map((line) => line['file'])).toEqual(run.way.files);
      expect(lines).toContainEqual(expect.objectContaining({ type: 'boot.decided', decision: 'local-disk' }));
    },
    allTime,
  );
});

describe('firmware misdirected by another DHCP server', () => {
  it.each(named(isMisdirected))(
    '%s',
    async (_, run) => {
      const { outcome, lines } = await resultOf(run);
      expect(outcome.kind).toBe('failed');
      // Rackwright offered a boot file, and the firmware never requested it.
      expect(lines.filter((line) => line['type'] === 'boot.decided')).toHaveLength(1);
      expect(servedIn(lines)).toEqual([]);
    },
    allTime,
  );
});

describe('firmware that does not start what it fetched', () => {
  it.each(named((run) => fails(run) && run.lan === 'silent'))(
    '%s: the boot trace reports the cause',
    async (_, run) => {
      const result = await resultOf(run);
      expect(result.outcome.kind).toBe('failed');
      expect(servedIn(result.lines)[0]).toMatchObject({ file: run.way.files[0], complete: true });
      const { stall } = traceOf(result);
      expect(stall?.shows).toContain(result.outcome.kind === 'failed' ? result.outcome.console : '');
      expect(stall?.cause).toEqual(expect.any(String));
    },
    allTime,
  );
});

describe('a machine that is not in the rack', () => {
  it.each(named((run) => run.isUnknownMachine))(
    '%s: the server sends no datagram',
    async (_, run) => {
      const { outcome, lines } = await resultOf(run);
      expect(outcome).toEqual({ kind: 'ignored' });
      expect(lines.filter((line) => line['type'] === 'sent' || line['type'] === 'file.served')).toEqual([]);
    },
    allTime,
  );
});

describe('generated files', () => {
  it.each(runs.map((run) => [run.id, run] as const))(
    'the capture of %s is unchanged',
    async (id, run) => {
      const { lines } = await resultOf(run);
      const title = `${run.way.name}\nwith a DHCP server that ${lans[run.lan].words}${run.isUnknownMachine ? '; not in the rack' : ''}`;
      const path = join(root, 'pxe', 'testdata', 'captures', `${id}.txt`);
      await expect(renderCapture(title, lines)).toMatchFileSnapshot(path);
    },
    allTime,
  );

  it(
    'docs/firmware.md matches the results',
    async () => {
      const all = await Promise.all(runs.map(resultOf));
      const page = renderFirmwarePage(all, await readVersions());
      await expect(page).toMatchFileSnapshot(join(root, 'docs', 'firmware.md'));
    },
    allTime,
  );
});
