import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import type { StampedEvent } from '../../../core/event.ts';
import type { Clock } from '../../../core/ports.ts';
import { demoScenario } from '../../../simulator/demo-rack.ts';
import { renderDemoRackFile } from '../../../simulator/render-demo-rack-file.ts';
import type { RackScenario } from '../../../simulator/scenario.ts';
import { maintenanceIdentity } from '../../../simulator/sim-pki.ts';
import { type SimRack, startRack } from '../../../simulator/sim-rack.ts';
import { realTime, shareTime } from '../../../simulator/time/shared-time.ts';

export interface CommandRun {
  /** `null` if a signal ended the process. */
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly events: readonly StampedEvent[];
  /** The raw standard output. */
  readonly out: string;
  readonly err: string;
}

export interface TestRack {
  readonly rack: SimRack;
  readonly scenario: RackScenario;
  /** The clock that the rack and every command share. */
  readonly clock: Clock;
  readonly folder: string;
  readonly ports: { readonly dhcp: number; readonly proxyDhcp: number; readonly tftp: number; readonly http: number };
  /** Runs `up` against this rack in a child process, with JSON events. */
  up(flags?: readonly string[], more?: RunOptions): Promise<CommandRun>;
  /** Runs any command in the same way, with `-o json` appended. */
  run(argv: readonly string[], more?: RunOptions): Promise<CommandRun>;
  file(name: string): Promise<{ text: string; mode: number }>;
  journal(): Promise<readonly { record: { type: string; step?: string } }[]>;
  changeFile(change: (rackFile: string) => string): Promise<void>;
  close(): Promise<void>;
}

/** Another computer for a command. */
export interface CommandHost {
  /** The command that starts Node there. */
  readonly launch: readonly string[];
  /** The home and working directory. */
  readonly folder: string;
  readonly programFolder: string;
}

interface RunOptions {
  readonly host?: CommandHost;
  /** Sends SIGKILL after the process has written this many journal records. */
  readonly killAfter?: number;
  /** Simulates a full disk after the process has written this many journal records. */
  readonly fullAfter?: number;
  /** Counts only records whose type and step were not in the journal before. */
  readonly countsOnlyNewRecords?: true;
  /** `interrupt` sends SIGINT, or SIGTERM if given; `kill` sends SIGKILL. */
  readonly onEvent?: (event: StampedEvent, interrupt: (signal?: 'SIGTERM') => void, kill: () => void) => void;
  /** The command's clock jumps by `hours` after this many journal records. */
  readonly leaps?: readonly { readonly after: number; readonly hours: number }[];
  /** Sends SIGKILL when it aborts. */
  readonly killOn?: AbortSignal;
  /** Further environment variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** Omits `-o json`, for a command that emits no events. */
  readonly isPlain?: true;
}

/** The output folder of the bundling step. */
export const programFolder = process.env['RACKWRIGHT_LAB_PROGRAM'] ?? resolve('dist/bin/demo');

/**
 * Disables the optimizing compilers. Most commands exit before they pay off, and their threads take CPU from the next
 * test.
 */
export const shortLived = ['--no-opt', '--no-maglev', '--single-threaded'];

/** The login of the simulated BMCs. */
export const bmcLogin = { user: 'operator', password: 'not the factory’s' };

/**
 * Starts a simulated rack and powers it on, creates a folder with its rack file, and returns a handle for running
 * commands against it.
 */
export async function startTestRack(options: {
  /**
   * From 1 to 254. Racks with the same number take turns, so prefer one that no other test file uses:
   * - 1 to 45 and 200: kill-anywhere
   * - 46 to 60: upgrade
   * - 61 to 69: test/attack/impostor
   * - 71 and 72: test/attack/changes-after-plan
   * - 73 to 76 and 90 to 93: kill-recover
   * - 94: recover-schedules
   * - 81 to 88: power
   * - 89: upgrade-kubernetes
   * - 95 to 100: upgrade-rollback
   * - 101 to 129: faults, except 117 and 118: test/peers/adopt-cluster
   * - 130 to 173: the others (141 to 148: team and cluster-agent; 150: air-gap)
   * - 174 to 185: kill-matrix (174 also: status)
   * - 186: status
   * - 187: named-address
   * - 190 to 199: fault-schedules
   * - 201: full-disk
   * - 203 to 206: kubernetes-down
   * - 207 to 210: test/attack/operators, secrets, operator-host
   * - 211: test/attack/floods
   * - 215: diff
   * - 216 to 218: upgrade-config
   * - 219: pause-and-lock
   * - 226 and 227: platform
   * - 228: agent
   * - 229: rack-power
   * - 230 to 236: recover
   * - 237 and 248: storage-apply
   * - 238 to 241: kill-upgrade
   * - 242 to 244 and 249 to 253: upgrade-schedules
   * - 245: upgrade-path
   * - 246 and 247: rotate
   * - 254: without-journal
   */
  readonly number: number;
  /** How many times faster than real time its clock runs, if the computer keeps up. */
  readonly speed: number;
  /** Uses the real clock and ignores `speed`. */
  readonly isRealTime?: boolean;
  readonly change?: (scenario: RackScenario) => RackScenario;
  readonly changeFile?: (rackFile: string) => string;
  /** Gives the machines BMCs, and leaves them powered off. */
  readonly withBmc?: true;
  readonly isPoweredOff?: true;
  /** The command that starts the CLI instead of this Node, for example on another host of the rack's network. */
  readonly launch?: readonly string[];
}): Promise<TestRack> {
  const { number, speed, change = (same: RackScenario) => same, changeFile = (same: string) => same } = options;
  const launch = options.launch ?? (options.isRealTime ? [] : [process.execPath, ...shortLived]);
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-site-'));
  await writeFile(join(folder, 'talos.efi'), Buffer.alloc(400_000, 'UKI'));
  const ports = { dhcp: 20_000 + number, proxyDhcp: 21_000 + number, tftp: 22_000 + number, http: 23_000 + number };
  const fluxManifestPath = resolve('simulator/flux-install.yaml');
  const consoles = join(folder, 'consoles');
  const bmc = options.withBmc
    ? { port: 24_000 + number, identity: await maintenanceIdentity([], nodeClock), login: bmcLogin, consoles }
    : undefined;
  if (bmc !== undefined) await mkdir(consoles);
  // Puts the simulated `ipmitool` first on PATH.
  const path = `${bmc === undefined ? '' : `${resolve('simulator/bmc')}:`}${process.env['PATH']}`;
  const rackFile = renderDemoRackFile({
    ...{ ukiPath: 'talos.efi', fluxManifestPath, ports },
    ...(bmc && { bmc: { port: bmc.port, certificate: new X509Certificate(bmc.identity.cert).fingerprint256 } }),
  });
  await writeFile(join(folder, 'rack.yaml'), changeFile(inSubnet(number, rackFile)));
  const bootServer = {
    address: '127.0.0.1',
    dhcpPort: ports.dhcp,
    proxyDhcpPort: ports.proxyDhcp,
    tftpPort: ports.tftp,
  };
  const { machines, lan, ...rest } = demoScenario({ bootServer, speed, seed: number });
  const scenario = change({
    ...rest,
    ...(bmc && { bmc }),
    lan: { ...lan, dhcpServer: inSubnet(number, lan.dhcpServer) },
    machines: machines.map((machine) => ({ ...machine, leasedAddress: inSubnet(number, machine.leasedAddress) })),
  });
  const time = options.isRealTime ? realTime : shareTime(options);
  const rack = await startWhenFree(scenario, time.clock).catch(async (reason: unknown) => {
    await time.close();
    throw reason;
  });
  if (bmc === undefined && !options.isPoweredOff) rack.powerOn();

  const testRack: TestRack = {
    rack,
    scenario,
    clock: time.clock,
    folder,
    ports,
    up: (flags = ['--yes', '--confirm', 'demo'], more = {}) => testRack.run(['up', 'rack.yaml', ...flags], more),
    async run(
      argv,
      { killAfter, fullAfter, countsOnlyNewRecords, leaps = [], onEvent, isPlain, host, env, killOn } = {},
    ) {
      const kill = killAfter === undefined ? [] : ['--kill-after', String(killAfter)];
      if (countsOnlyNewRecords) kill.push('--news-only');
      if (fullAfter !== undefined) kill.push('--full-after', String(fullAfter));
      const leap = leaps.map(({ after, hours }) => `--leap=${after}:${hours}`);
      const more = isPlain ? [] : ['-o', 'json'];
      const on = host ?? { launch, folder, programFolder };
      const [launcher = process.execPath, ...launching] = on.launch;
      const program = join(on.programFolder, 'simulated-rackwright.js');
      const child = spawn(launcher, [...launching, program, ...kill, ...leap, '--', ...argv, ...more], {
        cwd: on.folder,
        env: { PATH: path, HOME: on.folder, NODE_COMPILE_CACHE: on.programFolder, ...env },
        stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      });
      time.join(child);
      killOn?.addEventListener('abort', () => child.kill('SIGKILL'));
      const { stdout, stderr } = child;
      if (stdout === null || stderr === null) throw new Error('the output of the command is not piped');
      const events: StampedEvent[] = [];
      let rest = '';
      let out = '';
      stdout.setEncoding('utf8').on('data', (chunk: string) => {
        out += chunk;
        const lines = (rest + chunk).split('\n');
        rest = lines.pop() ?? '';
        for (const line of isPlain ? [] : lines) {
          const event = JSON.parse(line) as StampedEvent;
          events.push(event);
          onEvent?.(
            event,
            (by) => child.kill(by ?? 'SIGINT'),
            () => child.kill('SIGKILL'),
          );
        }
      });
      const err = text(stderr);
      const [exitCode, signal] = (await once(child, 'close')) as [number | null, string | null];
      return { exitCode, signal, events, out, err: await err };
    },
    async file(name) {
      const path = join(folder, name);
      return { text: await readFile(path, 'utf8'), mode: (await stat(path)).mode & 0o777 };
    },
    async journal() {
      const path = join(folder, '.local/state/rackwright/demo/journal.jsonl');
      const lines = (await readFile(path, 'utf8')).trimEnd().split('\n');
      return lines.map((line) => JSON.parse(line) as { record: { type: string; step?: string } });
    },
    async changeFile(change) {
      const path = join(folder, 'rack.yaml');
      await writeFile(path, change(await readFile(path, 'utf8')));
    },
    async close() {
      await rack.close();
      await time.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
  return testRack;
}

/** Waits while another test's rack has the same addresses. */
async function startWhenFree(scenario: RackScenario, clock: Clock): Promise<SimRack> {
  for (;;) {
    try {
      return await startRack(scenario, clock);
    } catch (thrown) {
      if (((thrown as Error).cause as NodeJS.ErrnoException | undefined)?.code !== 'EADDRINUSE') throw thrown;
      await setTimeout(250);
    }
  }
}

/** Moves the demo's addresses into this rack's own loopback subnet. */
const inSubnet = (number: number, text: string) => text.replaceAll('127.77.', `127.${number}.`);
