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
 * `npm run demo`: writes a rack file, switches a simulated rack on, and runs the very command that an operator runs, in
 * a process of its own. What the machines do stays here; what Rackwright does is there. With `--keep` the rack stays on.
 * `npm run demo -- upgrade`: the rack is installed without a word, and then brought to a newer Talos.
 */
const { values, positionals } = parseArgs({
  options: { json: { type: 'boolean', default: false }, keep: { type: 'boolean', default: false } },
  allowPositionals: true,
});
if (positionals.some((word) => word !== 'upgrade')) {
  console.error('There are two demos: npm run demo, and npm run demo -- upgrade.');
  process.exit(4);
}
/** Whoever sits there is asked, as on a real rack. */
const isSeated = process.stdin.isTTY && process.stdout.isTTY && !values.json;
const isTold = values.json ? ['-o', 'json'] : [];
/** An upgrade looks at each machine for half a minute: its demo has a time of its own, which the command shares, and fewer machines. */
const speed = 20;
const upgraded = { controlPlanes: 3, workers: 1 };
const time = positionals.length === 0 ? undefined : shareTime({ speed });
const here = fileURLToPath(new URL('.', import.meta.url));
const ports = { dhcp: 16067, proxyDhcp: 16411, tftp: 16069, http: 16080 };

const rack = await switchOn();
const folder = await mkdtemp(join(tmpdir(), 'rackwright-demo-'));
/** The demo has a state of its own: nothing of it mixes with real racks. */
const places = { XDG_STATE_HOME: join(folder, 'state'), XDG_CONFIG_HOME: join(folder, 'config') };
// A request to leave reaches the command too, which finishes what is in flight; the rack has to be there until it has.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
try {
  process.exitCode = await (time === undefined ? runUp() : runUpgrade());
  if (values.keep && process.exitCode !== 130) await stayOn();
  else if (!values.json) {
    // The command has said how to go on, as on a real rack; here there is nothing left to go on with.
    console.log(
      '\nOn a real rack you would go on as it says above. This one was simulated and is off: nobody answers there any more.',
    );
    console.log('To leave it on, and look around in it: npm run demo -- --keep');
  }
} finally {
  await rack.close();
  await time?.close();
  await rm(folder, { recursive: true, force: true });
}

async function switchOn(): Promise<SimRack> {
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
    console.error(`The simulated rack does not start: ${thrown instanceof Error ? thrown.message : String(thrown)}.`);
    console.error('It needs Linux, where all of 127.0.0.0/8 is there, and to be the only demo on this machine.');
    process.exit(1);
  }
}

async function runUp(): Promise<number> {
  await writeRackFile('v1.13.9', ['node-1', 'node-3']);
  const installed = await run(['up', 'rack.yaml', ...(isSeated ? [] : ['--yes', '--confirm', 'demo']), ...isTold]);
  if (installed !== 0) return installed;
  await startLinstor(await readFile(join(folder, 'demo.kubeconfig'), 'utf8'));
  if (!values.json)
    console.log('\nA simulated LINSTOR runs now. Two empty disks become pools, and a volume is tried.\n');
  return run(['storage', 'apply', 'rack.yaml', ...(isSeated ? [] : ['--yes']), ...isTold]);
}

async function runUpgrade(): Promise<number> {
  const [from, to] = ['v1.13.8', 'v1.13.9'];
  await writeRackFile(from);
  if (!values.json)
    console.log(`Four simulated machines are installed with Talos ${from}. Their upgrade comes next.\n`);
  const installed = await run(['up', 'rack.yaml', '--yes', '--confirm', 'demo', '--quiet']);
  if (installed !== 0) return installed;
  await writeRackFile(to);
  if (!values.json) console.log(`The rack file says ${to} now. Time goes ${speed} times as fast as yours.\n`);
  return run(['upgrade', 'rack.yaml', ...(isSeated ? [] : ['--yes']), ...isTold]);
}

async function writeRackFile(talosVersion: string, pooled: readonly string[] = []): Promise<void> {
  await writeFile(join(folder, 'talos.efi'), Buffer.alloc(4_000_000, 'a stand-in for a Talos UKI '));
  const fluxManifestPath = resolve(here, '../../simulator/flux-install.yaml');
  const text = renderDemoRackFile({ ukiPath: 'talos.efi', fluxManifestPath, ports, talosVersion, pooled });
  await writeFile(join(folder, 'rack.yaml'), time === undefined ? text : resizeRackFile(text, upgraded));
}

/** Runs the command as an operator would, and gives its exit code. */
async function run(argv: readonly string[]): Promise<number> {
  // The machines are simulated here, so that they have the clock of this computer, be it right or not.
  const clock = argv[0] === 'up' ? ['--override', 'own-clock=the rack is simulated on this computer'] : [];
  const program =
    time === undefined
      ? ['--import', join(here, 'demo/end-with-demo.js'), join(here, 'rackwright.js')]
      : [join(here, 'demo/simulated-rackwright.js'), '--'];
  const command = spawn(process.execPath, [...program, ...argv, ...clock], {
    cwd: folder,
    env: { ...process.env, ...places },
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  time?.join(command);
  const [exitCode] = (await once(command, 'close')) as [number | null];
  return exitCode ?? 1;
}

/** Leaves the rack on until somebody asks to leave, and says how to get into it from a second terminal. */
async function stayOn(): Promise<void> {
  const left = Promise.race((['SIGINT', 'SIGTERM', 'SIGHUP'] as const).map((signal) => once(process, signal)));
  const access = { KUBECONFIG: join(folder, 'demo.kubeconfig'), TALOSCONFIG: join(folder, 'demo.talosconfig') };
  const exports = Object.entries({ ...places, ...access }).map(([name, value]) => `export ${name}='${value}'\n`);
  const command = `rackwright() { '${process.execPath}' '${join(here, 'rackwright.js')}' "$@"; }\n`;
  await writeFile(join(folder, 'enter'), `cd '${folder}'\n${exports.join('')}${command}`);
  console.log(`
The rack stays on until you press Ctrl-C here. In a second terminal:

  . ${join(folder, 'enter')}

  rackwright get machines rack.yaml            what stands in the rack
  rackwright describe machine cp-1 rack.yaml   all that is known of one machine
  rackwright up rack.yaml                      the same again: there is nothing to do
  kubectl get nodes                            the cluster itself`);
  await left;
  console.log('\nThe rack is off, and its files are gone.');
}
