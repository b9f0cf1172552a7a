import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, realpathSync } from 'node:fs';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineFault, type ExitCode } from '../../core/fault.ts';
import { demoScenario } from '../../simulator/demo-rack.ts';
import { renderDemoRackFile } from '../../simulator/render-demo-rack-file.ts';
import { type RackSize, resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import { type SimRack, startRack } from '../../simulator/sim-rack.ts';
import { shareTime } from '../../simulator/time/shared-time.ts';

const demoUnavailable = defineFault<{ why: string }>('bin/demo-unavailable', {
  kind: 'operator',
  title: ({ why }) => `Cannot start the simulated rack: ${why}`,
  state: () => 'Nothing was started.',
  remedy: () => 'The demo needs Linux, because it uses all of 127.0.0.0/8. Only one demo can run on a host at a time.',
});

export interface DemoSettings {
  /** How much faster than real time the clock runs. Default: the system clock. */
  readonly speed?: number | undefined;
  /** Default: three control planes and three workers. */
  readonly size?: RackSize;
}

/** A simulated rack in this process, and a temporary folder in which commands run against it. */
export interface DemoSession {
  readonly rack: SimRack;
  readonly folder: string;
  /** Separates the demo's state and keys from those of real racks. */
  readonly env: Readonly<Record<string, string>>;
  writeRackFile(talosVersion: string, pooled?: readonly string[]): Promise<void>;
  /** Runs a command in a child process. */
  run(argv: readonly string[]): Promise<ExitCode>;
  close(): Promise<void>;
}

const ports = { dhcp: 16067, proxyDhcp: 16411, tftp: 16069, http: 16080 };
const beside = (path: string) => fileURLToPath(new URL(path, import.meta.url));

/** The entry point of the running command. */
export const ownProgram = (): string => realpathSync(process.argv[1] ?? '');

/** Powers on a simulated rack. Fault `bin/demo-unavailable`. */
export async function openDemoSession({ speed, size }: DemoSettings): Promise<DemoSession> {
  if (process.platform !== 'linux') throw demoUnavailable({ why: `this is ${process.platform}` });
  const time = speed === undefined ? undefined : shareTime({ speed });
  const bootServer = {
    address: '127.0.0.1',
    dhcpPort: ports.dhcp,
    proxyDhcpPort: ports.proxyDhcp,
    tftpPort: ports.tftp,
  };
  const scenario = demoScenario({ bootServer, speed: speed ?? 1 });
  const rack = await startRack(size === undefined ? scenario : resizeScenario(scenario, size), time?.clock).catch(
    (cause: unknown) => {
      throw demoUnavailable({ why: cause instanceof Error ? cause.message : String(cause) }, { cause });
    },
  );
  rack.powerOn();
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-demo-'));
  const env = { XDG_STATE_HOME: join(folder, 'state'), XDG_CONFIG_HOME: join(folder, 'config') };
  await writeFile(join(folder, 'talos.efi'), Buffer.alloc(4_000_000, 'a stand-in for a Talos UKI '));
  await copyFile(fluxManifest(), join(folder, 'flux-install.yaml'));
  return {
    rack,
    folder,
    env,
    async writeRackFile(talosVersion, pooled = []) {
      const paths = { ukiPath: 'talos.efi', fluxManifestPath: 'flux-install.yaml' };
      const text = renderDemoRackFile({ ...paths, ports, talosVersion, pooled });
      await writeFile(join(folder, 'rack.yaml'), size === undefined ? text : resizeRackFile(text, size));
    },
    async run(argv) {
      const program = time === undefined ? [ownProgram()] : [beside('simulated-rackwright.js'), '--'];
      // The IPC channel also ends the command when this process dies.
      const command = spawn(process.execPath, [...program, ...argv], {
        cwd: folder,
        env: { ...process.env, SOPS_AGE_KEY_FILE: undefined, ...env },
        stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
      });
      time?.join(command);
      const [exitCode] = (await once(command, 'close')) as [ExitCode | null];
      return exitCode ?? 1;
    },
    async close() {
      await rack.close();
      await time?.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** The bundle has the simulator's Flux manifest beside this module; the compiled checkout does not. */
function fluxManifest(): string {
  const bundled = beside('flux-install.yaml');
  return existsSync(bundled) ? bundled : beside('../../../simulator/flux-install.yaml');
}
