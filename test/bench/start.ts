import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { nodeWorld } from '../../bin/node-world.ts';
import { identityPathOf, stateDirectoryOf } from '../../bin/session/paths/state-paths.ts';
import { bundle } from '../../packaging/bundle.ts';
import { clusterSecrets } from '../../rack/index.ts';

/**
 * `npm run bench:start [-- ROUNDS]`: measures the startup cost of read-only commands relative to an empty Node program, alternating
 * between the two.
 */
const rounds = Number(process.argv[2] ?? 25);
/** CPU time relative to an empty Node. */
const goals = { immediate: 3, withRackFile: 7 };
const folder = await mkdtemp(join(tmpdir(), 'rackwright-start-'));
const rackFile = join(folder, 'rack.yaml');
const immediate = [['--version'], ['--help'], ['up', '--help'], ['completion', 'bash'], ['complete', '--', 'get', '']];
const withRackFile = [
  ['schema'],
  ['get', 'racks'],
  ['journal', 'show', rackFile],
  ['boot', 'trace', rackFile],
  ['get', 'machines', '--cached', rackFile],
  ['validate', rackFile],
  ['certs', rackFile],
];

/** Preloaded into the program: writes its peak memory to descriptor 3 on exit. */
const peakReporterSource = `process.on('exit', () => {
  const { readFileSync, writeSync } = require('node:fs');
  // Not maxRSS, which begins with that of the process that started this one.
  writeSync(3, /VmHWM:\\s*(\\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1]);
});`;

const env = { ...process.env, HOME: folder, XDG_STATE_HOME: folder, XDG_CONFIG_HOME: folder };
try {
  await bundle(join(folder, 'lib'));
  await copyFile('package.json', join(folder, 'package.json'));
  await copyFile('examples/three-nodes/rack.yaml', rackFile);
  await generateSecrets('rack-7');
  // Create the files that are next to the rack file once a cluster exists.
  for (const what of ['talosconfig', 'kubeconfig'])
    run([join(folder, 'lib/rackwright.js'), what, '--despite-clock', rackFile]);
  const peakReporter = join(folder, 'tell-peak.cjs');
  await writeFile(peakReporter, peakReporterSource);
  const empty = join(folder, 'empty.mjs');
  await writeFile(empty, '');
  const peakOf = (argv: readonly string[]) => Number(run(['--require', peakReporter, ...argv]).output[3]);
  for (const command of [...immediate, ...withRackFile]) {
    const ours = [join(folder, 'lib/rackwright.js'), ...command];
    const costs = { ours: 0, nothing: 0 };
    for (let round = 0; round < rounds; round++) {
      costs.nothing += costOf([empty]);
      costs.ours += costOf(ours);
    }
    const [time, memory] = [costs.ours / costs.nothing, peakOf(ours) / peakOf([empty])];
    const goal = immediate.includes(command) ? goals.immediate : goals.withRackFile;
    const verdict = time <= goal ? 'met' : 'missed';
    const name = command.map((word) => (word === rackFile ? 'rack.yaml' : word)).join(' ');
    const ms = (costs.ours / rounds).toFixed(0).padStart(4);
    console.log(
      `${name.padEnd(24)} ${ms} ms  CPU × ${time.toFixed(1)} (goal ${goal})  memory × ${memory.toFixed(2)}  ${verdict}`,
    );
    if (verdict === 'missed') process.exitCode = 1;
  }
} finally {
  await rm(folder, { recursive: true, force: true });
}

/** Generates cluster secrets; without them `certs` would exit before doing its work. */
async function generateSecrets(rack: string): Promise<void> {
  const [state, identityPath] = [stateDirectoryOf(rack, env), identityPathOf(env)];
  for (const path of [state, dirname(identityPath)]) await nodeWorld.files.makeDirectory(path, 0o700);
  await clusterSecrets({ path: `${state}/secrets.age`, identityPath, ...nodeWorld }).mint();
}

/** CPU time in ms. The kernel counts that of exited children in 10 ms ticks, which many rounds average out. */
function costOf(argv: readonly string[]): number {
  const before = childrenMs();
  run(argv);
  return childrenMs() - before;
}

/**
 * cutime plus cstime from proc_pid_stat(5). Fields are counted from the state, because the command name before it may
 * contain anything.
 */
function childrenMs(): number {
  const text = readFileSync('/proc/self/stat', 'utf8');
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

function run(argv: readonly string[]) {
  return spawnSync(process.execPath, argv, { env, stdio: ['ignore', 'ignore', 'ignore', 'pipe'], encoding: 'utf8' });
}
