import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { demoScenario } from '../simulator/demo-rack.ts';
import { startLinstor } from '../simulator/linstor/start-linstor.ts';
import { renderDemoRackFile } from '../simulator/render-demo-rack-file.ts';
import { resizeRackFile, resizeScenario } from '../simulator/resize-rack.ts';
import { type SimRack, startRack } from '../simulator/sim-rack.ts';
import { shareTime } from '../simulator/time/shared-time.ts';

/**
 * `npm run demo` writes a rack file, powers on a simulated rack in this process, and runs the real CLI against it in a
 * child process. With `--keep` the rack stays on afterwards. `npm run demo -- upgrade` installs the rack quietly and
 * then upgrades it to a newer Talos.
 */
const { values, positionals } = parseArgs({
  options: { json: { type: 'boolean', default: false }, keep: { type: 'boolean', default: false } },
  allowPositionals: true,
});
if (positionals.some((word) => word !== 'upgrade')) {
  console.error('Usage: npm run demo, or npm run demo -- upgrade');
  process.exit(4);
}
/** On a terminal the user is prompted, as with a real rack. */
const isInteractive = process.stdin.isTTY && process.stdout.isTTY && !values.json;
const outputFlags = values.json ? ['-o', 'json'] : [];
/** An upgrade watches each machine for 30 s, so its demo uses fewer machines and a faster clock shared with the CLI. */
const speed = 20;
const upgraded = { controlPlanes: 3, workers: 1 };
const time = positionals.length === 0 ? undefined : shareTime({ speed });
const here = fileURLToPath(new URL('.', import.meta.url));
const ports = { dhcp: 16067, proxyDhcp: 16411, tftp: 16069, http: 16080 };

const rack = await startDemoRack();
const folder = await mkdtemp(join(tmpdir(), 'rackwright-demo-'));
/** The demo has its own state and config directories, separate from those of real racks. */
const xdgDirectories = { XDG_STATE_HOME: join(folder, 'state'), XDG_CONFIG_HOME: join(folder, 'config') };
// Signals also reach the CLI, which finishes its in-flight steps. The rack must stay up until it has exited.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
try {
  process.exitCode = await (time === undefined ? runUp() : runUpgrade());
  if (values.keep && process.exitCode !== 130) await keepRunning();
  else if (!values.json) {
    // The CLI has printed next steps as for a real rack, but they will not work once the simulation stops.
    console.log(
      '\nOn a real rack you would continue as shown above. The simulated rack has been shut down and is no longer reachable.',
    );
    console.log('To keep it running and explore it: npm run demo -- --keep');
  }
} finally {
  await rack.close();
  await time?.close();
  await rm(folder, { recursive: true, force: true });
}

async function startDemoRack(): Promise<SimRack> {
  const bootServer = {
    address: '127.0.0.1',
    dhcpPort: ports.dhcp,
    proxyDhcpPort: ports.proxyDhcp,
    tftpPort: ports.tftp,
  };
  try {
    const started = await (time === undefined
      ? startRack(demoScenario({ bootServer }))
      : startRack(resizeScenario(demoScenario({ bootServer, speed }), upgraded), time.clock));
    started.powerOn();
    return started;
  } catch (thrown) {
    console.error(`Cannot start the simulated rack: ${thrown instanceof Error ? thrown.message : String(thrown)}.`);
    console.error(
      'The demo requires Linux (it uses all of 127.0.0.0/8), and only one demo can run on a host at a time.',
    );
    process.exit(1);
  }
}

async function runUp(): Promise<number> {
  await writeRackFile('v1.13.9', ['node-1', 'node-3']);
  const installed = await run([
    'up',
    'rack.yaml',
    ...(isInteractive ? [] : ['--yes', '--confirm', 'demo']),
    ...outputFlags,
  ]);
  if (installed !== 0) return installed;
  await startLinstor(await readFile(join(folder, 'demo.kubeconfig'), 'utf8'));
  if (!values.json)
    console.log('\nA simulated LINSTOR is running. Creating storage pools on two empty disks and testing a volume.\n');
  return run(['storage', 'apply', 'rack.yaml', ...(isInteractive ? [] : ['--yes']), ...outputFlags]);
}

async function runUpgrade(): Promise<number> {
  const [from, to] = ['v1.13.8', 'v1.13.9'];
  await writeRackFile(from);
  if (!values.json) console.log(`Installing Talos ${from} on four simulated machines before upgrading them.\n`);
  const installed = await run(['up', 'rack.yaml', '--yes', '--confirm', 'demo', '--quiet']);
  if (installed !== 0) return installed;
  await writeRackFile(to);
  if (!values.json) console.log(`The rack file now specifies ${to}. The simulated clock runs at ${speed}x speed.\n`);
  return run(['upgrade', 'rack.yaml', ...(isInteractive ? [] : ['--yes']), ...outputFlags]);
}

async function writeRackFile(talosVersion: string, pooled: readonly string[] = []): Promise<void> {
  await writeFile(join(folder, 'talos.efi'), Buffer.alloc(4_000_000, 'a stand-in for a Talos UKI '));
  const fluxManifestPath = resolve(here, '../../simulator/flux-install.yaml');
  const text = renderDemoRackFile({ ukiPath: 'talos.efi', fluxManifestPath, ports, talosVersion, pooled });
  await writeFile(join(folder, 'rack.yaml'), time === undefined ? text : resizeRackFile(text, upgraded));
}

/** Runs the CLI in a child process and returns its exit code. */
async function run(argv: readonly string[]): Promise<number> {
  // The simulated machines share this host's clock, so it does not need to be synchronized.
  const clock = argv[0] === 'up' ? ['--override', 'own-clock=the rack is simulated on this computer'] : [];
  const program =
    time === undefined
      ? ['--import', join(here, 'demo/end-with-demo.js'), join(here, 'rackwright.js')]
      : [join(here, 'demo/simulated-rackwright.js'), '--'];
  const command = spawn(process.execPath, [...program, ...argv, ...clock], {
    cwd: folder,
    env: { ...process.env, ...xdgDirectories },
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  time?.join(command);
  const [exitCode] = (await once(command, 'close')) as [number | null];
  return exitCode ?? 1;
}

/** Keeps the rack running until interrupted, and prints how to use it from a second terminal. */
async function keepRunning(): Promise<void> {
  const left = Promise.race((['SIGINT', 'SIGTERM', 'SIGHUP'] as const).map((signal) => once(process, signal)));
  const access = { KUBECONFIG: join(folder, 'demo.kubeconfig'), TALOSCONFIG: join(folder, 'demo.talosconfig') };
  const exports = Object.entries({ ...xdgDirectories, ...access }).map(
    ([name, value]) => `export ${name}='${value}'\n`,
  );
  const command = `rackwright() { '${process.execPath}' '${join(here, 'rackwright.js')}' "$@"; }\n`;
  await writeFile(join(folder, 'enter'), `cd '${folder}'\n${exports.join('')}${command}`);
  console.log(`
The rack keeps running until you press Ctrl-C here. In a second terminal:

  . ${join(folder, 'enter')}

  rackwright get machines rack.yaml            list the machines
  rackwright describe machine cp-1 rack.yaml   show details of one machine
  rackwright up rack.yaml                      run the install again (no changes)
  kubectl get nodes                            query the cluster`);
  await left;
  console.log('\nThe rack was shut down and its files were deleted.');
}
