import { join, resolve } from 'node:path';
import { digestOf } from '../../../agent/daemon/in-cluster/plan-summary.ts';
import { readPodKubeconfig } from '../../../agent/daemon/in-cluster/pod-credentials.ts';
import { type ClusterAgentOptions, runClusterAgent } from '../../../agent/daemon/in-cluster/run-cluster-agent.ts';
import { agentApiVersion, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import { dig } from '../../../cluster/index.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import type { JournalWriter } from '../../../core/journal/journal.ts';
import type { Endpoint } from '../../../core/ports.ts';
import { accessFilesOf } from '../../../rack/access/access-files.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { KubeClients } from '../../../rack/access/kube-clients.ts';
import { rackFileFrom } from '../../../rack/file/desired-state.ts';
import { createMetrics } from '../../../ui/index.ts';
import { openEventOutput } from '../../session/printing/event-output.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import { serveMetrics } from '../../session/serve-metrics.ts';
import type { World } from '../../session/world.ts';
import { statusJobOf } from '../inspect/status.ts';

export interface ClusterAgentFlags {
  readonly node: string;
  readonly talosconfig: string;
  readonly kubeconfig?: string;
  readonly state: string;
  readonly metrics?: Endpoint;
  readonly output: 'text' | 'json';
}

const rackMissing = defineFault<{ name: string }>('bin/rack-resource-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name }) => `Rack ${rackwrightNamespace}/${name} does not exist`,
  state: () => 'The agent starts nothing.',
  remedy: () => 'Apply the output of rackwright cluster-agent manifests, or wait for Flux to apply it.',
});

/** Runs one replica of the cluster agent until it is interrupted. */
export async function clusterAgent(rack: string, flags: ClusterAgentFlags, host: World): Promise<ExitCode> {
  const ended = new AbortController();
  const standby = createMetrics();
  standby.setAgent({ isLeader: false });
  let metrics = standby;
  const output = openEventOutput(flags.output, { show: (event) => metrics.show(event) }, host);
  const held = new AsyncDisposableStack();
  held.defer(host.onInterrupt(() => ended.abort()));
  held.defer(() => output.close());
  try {
    const state = resolve(host.workingDirectory, flags.state);
    const kubeconfig = () =>
      readPodKubeconfig(flags.kubeconfig && resolve(host.workingDirectory, flags.kubeconfig), host);
    await kubeconfig();
    await host.files.makeDirectory(state, 0o700);
    const lock = await host.lock(state);
    held.defer(() => lock.release());
    const listener =
      flags.metrics && (await serveMetrics({ render: () => metrics.render() }, flags.metrics, host.network));
    held.defer(() => listener?.close());
    const clients = new KubeClients();
    const kube: UseKube = async (use) => use(clients.get(await kubeconfig()));
    const { world, load } = rackLoader({ rack, state, kube, kubeconfig, writer: lock.writer }, flags, host);
    const beginTerm = () => {
      const own = createMetrics();
      own.setAgent({ isLeader: true });
      metrics = own;
      return {
        emit: output.emit,
        onState: own.setState,
        onPhase: (phase: string) => own.setAgent({ isLeader: true, phase }),
        end: () => void (metrics = standby),
      };
    };
    await runClusterAgent({ rack, node: flags.node, kube, load, beginTerm, signal: ended.signal }, world);
    return 0;
  } catch (thrown) {
    return output.fail(thrown);
  } finally {
    await held.disposeAsync();
  }
}

interface Pod {
  readonly rack: string;
  readonly state: string;
  readonly kube: UseKube;
  readonly kubeconfig: () => Promise<string>;
  readonly writer: JournalWriter;
}

/**
 * Loads the Rack resource as the command line loads a rack file. In the returned world, that file, those that it refers
 * to and the kubeconfig beside it exist only in memory.
 */
function rackLoader({ rack, state, kube, kubeconfig, writer }: Pod, { talosconfig }: ClusterAgentFlags, host: World) {
  const directory = join(state, 'rack');
  const path = join(directory, 'rack.yaml');
  const kubeconfigPath = accessFilesOf({ name: rack }, directory).kubeconfig;
  let contents = new Map<string, string>();
  const world: World = {
    ...host,
    env: { ...host.env, SOPS_AGE_KEY_FILE: join(state, 'age.key') },
    files: {
      ...host.files,
      readText: async (file) =>
        file === kubeconfigPath ? kubeconfig() : (contents.get(file) ?? host.files.readText(file)),
    },
  };
  const loadFrom = async (spec: Record<string, unknown>, digest: string) => {
    const { text, files } = rackFileFrom(spec);
    contents = new Map([
      ...Object.entries(files).map(([name, one]) => [resolve(directory, name), one] as const),
      [path, text],
    ]);
    const allowsMissingSecrets = dig(spec, 'clusterAgent', 'level') !== 'manage';
    const place = await loadCluster(path, { state, talosconfig, allowsMissingSecrets }, world);
    return { digest, place };
  };
  let last: Awaited<ReturnType<typeof loadFrom>> | undefined;
  const load: ClusterAgentOptions['load'] = async () => {
    const found = await kube((client) => client.get(agentApiVersion, 'Rack', rack, rackwrightNamespace));
    if (found === undefined) throw rackMissing({ name: rack });
    const digest = digestOf(found['spec']);
    if (last?.digest !== digest) last = await loadFrom(found['spec'] as Record<string, unknown>, digest);
    const { place } = last;
    const job = statusJobOf(place, 'rack.yaml', {}, world);
    // Without a Flux source, the platform's status would need access to every kind that it installs.
    const spec = job.spec.flux?.source === undefined ? { ...job.spec, platform: undefined } : job.spec;
    // Its own lock does not mean that an operation is running, and its token is no certificate to check.
    const accessFiles = accessFilesOf(spec, state);
    return {
      digest,
      rack: { ...place, writer },
      job: { ...job, spec, accessFiles, kubeconfig, writerOf: async () => undefined },
    };
  };
  return { world, load };
}
