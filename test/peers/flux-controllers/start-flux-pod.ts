import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { dig, digList, digText, type KubeObject } from '../../../cluster/kube/kube-object.ts';
import { millis } from '../../../core/values/millis.ts';
import { freePorts } from '../free-ports.ts';

export interface FluxPod {
  /** Suspends a controller until `resume`. */
  freeze(container: string): void;
  resume(container: string): void;
  /** Kills every process. Throws with the last output of any that had already exited. */
  stop(): Promise<void>;
}

interface PodHost {
  /** Programs by container name. Containers without one are skipped. */
  readonly programs: ReadonlyMap<string, string>;
  /** Replaces the service account credentials of the pod. */
  readonly kubeconfig: string;
}

/**
 * Runs the pod of a Deployment as a kubelet would: each container gets its arguments, environment and volumes, and its
 * readiness probe is polled until it passes. Host ports are remapped, in arguments and environment too, so that two
 * tests can run on one machine.
 */
export async function startFluxPod(deployment: KubeObject, { programs, kubeconfig }: PodHost): Promise<FluxPod> {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-flux-'));
  const access = join(folder, 'kubeconfig');
  await writeFile(access, kubeconfig, { mode: 0o600 });
  const all = digList(deployment, 'spec', 'template', 'spec', 'containers');
  const hostPort = await portsOf(all);
  const namespace = deployment.metadata.namespace ?? 'default';
  const running = new Map<string, Container>();
  for (const container of all) {
    const name = digText(container, 'name') ?? '';
    const program = programs.get(name);
    if (program === undefined) continue;
    const inPod = await mountsOf(container, join(folder, name));
    const variables = variablesOf(container, namespace);
    const here = (text: string) =>
      inPod(expand(text, variables)).replace(/:(\d+)/g, (_, port: string) => `:${hostPort(port) ?? port}`);
    const env = Object.fromEntries([...variables].map(([key, value]) => [key, here(value)]));
    const args = digList(container, 'args').map((arg) => here(String(arg)));
    // Outside a pod there is no service account folder, from which leader election reads its namespace.
    const own = args.filter((arg) => arg !== '--enable-leader-election');
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', program, ...own], {
      cwd: folder,
      env: { ...env, PATH: process.env['PATH'], HOME: folder, TMPDIR: inPod('/tmp'), KUBECONFIG: access },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    running.set(name, watch(name, child));
  }
  const isReady = (name: string) => {
    const probe = dig(
      all.find((one) => digText(one, 'name') === name),
      'readinessProbe',
      'httpGet',
    );
    const port = hostPort(String(dig(probe, 'port')));
    return () => answers(`http://127.0.0.1:${port}${digText(probe, 'path') ?? '/'}`);
  };
  // The notification controller does not run here. Without a response, each event would be retried for 15 s.
  const sink = createServer((_, answer) => answer.writeHead(202).end());
  const events = all.flatMap((one) => digList(one, 'ports')).find((one) => /^events/.test(digText(one, 'name') ?? ''));
  sink.listen(Number(hostPort(String(dig(events, 'containerPort')))), '127.0.0.1');
  await once(sink, 'listening');
  for (const [name, container] of running) await container.until(isReady(name));
  return {
    freeze: (name) => running.get(name)?.child.kill('SIGSTOP'),
    resume: (name) => running.get(name)?.child.kill('SIGCONT'),
    async stop() {
      const output: string[] = [];
      for (const container of running.values()) output.push(...(await container.end()));
      sink.closeAllConnections();
      sink.close();
      await rm(folder, { recursive: true, force: true });
      if (output.length > 0) throw new Error(output.join('\n'));
    },
  };
}

interface Container {
  readonly child: ChildProcess;
  until(condition: () => Promise<boolean>): Promise<void>;
  end(): Promise<readonly string[]>;
}

function watch(name: string, child: ChildProcess): Container {
  let output = '';
  const collect = (chunk: Buffer) => {
    output = `${output}${chunk.toString()}`.slice(-4000);
  };
  child.stdout?.on('data', collect);
  child.stderr?.on('data', collect);
  const ended = once(child, 'exit');
  const hasEnded = () => child.exitCode !== null || child.signalCode !== null;
  return {
    child,
    async until(condition) {
      while (!(await condition())) {
        if (hasEnded()) throw new Error(`${name} exited:\n${output}`);
        await nodeClock.sleep(millis(50));
      }
    },
    async end() {
      const hadExited = hasEnded();
      child.kill('SIGKILL');
      await ended;
      return hadExited ? [`${name} exited unexpectedly:\n${output}`] : [];
    },
  };
}

/** Maps each port of the pod to a free port, and any other port to `undefined`. */
async function portsOf(containers: readonly unknown[]): Promise<(port: string) => string | undefined> {
  const containerPorts = containers
    .flatMap((one) => digList(one, 'ports'))
    .map((one) => String(dig(one, 'containerPort')));
  const free = await freePorts(containerPorts.length);
  const mapped = new Map(containerPorts.map((port, at) => [port, String(free[at])]));
  return (port) => mapped.get(port);
}

/** Creates a folder for each mount, and returns a function that substitutes it for the mount path. */
async function mountsOf(container: unknown, folder: string): Promise<(text: string) => string> {
  const paths = digList(container, 'volumeMounts').map((one) => digText(one, 'mountPath') ?? '');
  for (const path of paths) await mkdir(join(folder, path), { recursive: true });
  return (text) =>
    text.replace(/(^|=)(\/[^/=]+)/, (all, before: string, path: string) =>
      paths.includes(path) ? `${before}${join(folder, path)}` : all,
    );
}

/** The literal environment variables and those from the pod's metadata. Memory limits do not apply here. */
function variablesOf(container: unknown, namespace: string): ReadonlyMap<string, string> {
  return new Map(
    digList(container, 'env').flatMap((one): [string, string][] => {
      const isNamespace = digText(one, 'valueFrom', 'fieldRef', 'fieldPath') === 'metadata.namespace';
      const value = isNamespace ? namespace : digText(one, 'value');
      return value === undefined ? [] : [[digText(one, 'name') ?? '', value]];
    }),
  );
}

const expand = (text: string, variables: ReadonlyMap<string, string>) =>
  text.replace(/\$\(([A-Z_]+)\)/g, (all, name: string) => variables.get(name) ?? all);

const answers = (url: string): Promise<boolean> =>
  fetch(url).then(
    (answer) => answer.ok,
    () => false,
  );
