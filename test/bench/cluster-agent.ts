import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { agentApiVersion, rackwrightNamespace } from '../../cluster/catalog/cluster-agent/names.ts';
import { connectKube } from '../../cluster/index.ts';
import { bundle } from '../../packaging/bundle.ts';
import { nodeFlags } from '../../packaging/set-up.ts';
import { setup } from '../sim/harness/bundle-program.ts';

/**
 * `npm run bench:agent -- [MACHINES]`: installs a simulated rack, starts the cluster agent, and measures it for one
 * poll interval in which a single node is cordoned. It fails for a wrong result, not for a missed goal.
 */
const machines = Number(process.argv[2] ?? 1000);
const windowSeconds = Math.max(30, machines * 0.3) + 30;

const opened = new AsyncDisposableStack();
await mkdir('dist', { recursive: true });
const programFolder = await mkdtemp(join(resolve('dist'), 'bench-'));
opened.defer(() => rm(programFolder, { recursive: true }));
await bundle(programFolder);
opened.defer(await setup());
// These modules read the location of the bundle when they load.
const { startLargeTestRack } = await import('../sim/harness/start-large-test-rack.ts');
const { addAgentKey, applyManifests, untilPhase } = await import('../sim/harness/agent-replicas.ts');

const rack = await startLargeTestRack({ machines, speed: 10, launch: [process.execPath, ...nodeFlags] });
opened.defer(() => rack.close());
await addAgentKey(rack, {});
const installed = await rack.up(['--yes', '--parallel', '200']);
if (installed.exitCode !== 0) throw new Error(installed.out.slice(-2000));
console.error('installed');
const kube = connectKube((await rack.file('demo.kubeconfig')).text);
opened.defer(() => kube.close());
await applyManifests(rack, kube);

const files = ['--kubeconfig', 'demo.kubeconfig', '--talosconfig', 'demo.talosconfig', '--state', 'pod'];
const agent = spawn(
  process.execPath,
  [...nodeFlags, join(programFolder, 'rackwright.js'), 'cluster-agent', 'run', 'demo', '--node', 'm-0001', ...files],
  { cwd: rack.folder, env: { HOME: rack.folder }, stdio: ['ignore', 2, 2] },
);
process.once('exit', () => agent.kill('SIGKILL'));
opened.defer(() => void agent.kill('SIGKILL'));

const proc = (file: string) => readFileSync(`/proc/${agent.pid}/${file}`, 'utf8');
const mebibytes = (field: string) =>
  Math.round(Number(new RegExp(`${field}:\\s*(\\d+)`).exec(proc('status'))?.[1]) / 1024);
/** utime and stime in proc_pid_stat(5). */
const cpuSeconds = () =>
  proc('stat')
    .replace(/^.*\) /s, '')
    .split(' ')
    .slice(11, 13)
    .reduce((sum, ticks) => sum + Number(ticks) / 100, 0);
const list = (apiVersion: string, kind: string) => kube.list(apiVersion, kind, rackwrightNamespace);
const versions = async () => {
  const all = [
    list(agentApiVersion, 'RackMachine'),
    list(agentApiVersion, 'Operation'),
    list('v1', 'ConfigMap'),
    list('v1', 'Event'),
  ];
  return new Set((await Promise.all(all)).flat().map(({ metadata }) => metadata.resourceVersion));
};

await untilPhase(kube, 'UpToDate');
while ((await list(agentApiVersion, 'RackMachine')).length < machines) await setTimeout(5000);
const [before, startUp] = [await versions(), cpuSeconds()];
console.error(`started with ${startUp} CPU-s`);
await kube.change({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'm-0001' }, spec: { unschedulable: true } });
await setTimeout(windowSeconds * 1000);
const idle = (100 * (cpuSeconds() - startUp)) / windowSeconds;
const writes = (await versions()).difference(before).size;
if (writes === 0) process.exitCode = 1;

console.log(`| Measurement, ${machines} machines | Result | Goal |\n|---|---|---|`);
console.log(
  `| Start: first poll, drift check and plan | ${startUp.toFixed(0)} CPU-s, peak ${mebibytes('VmHWM')} MiB | |`,
);
console.log(`| CPU use while idle | ${idle.toFixed(1)}% of a core | < 5% |`);
console.log(`| Memory while idle | ${mebibytes('VmRSS')} MiB | < 400 MiB |`);
console.log(`| Objects written for one cordoned node, besides the Lease | ${writes} | 1 |`);
await opened.disposeAsync();
