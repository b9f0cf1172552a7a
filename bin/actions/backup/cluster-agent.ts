import { resolve } from 'node:path';
import { readPodKubeconfig } from '../../../agent/daemon/in-cluster/pod-credentials.ts';
import { runClusterAgent } from '../../../agent/daemon/in-cluster/run-cluster-agent.ts';
import { type ExitCode } from '../../../core/fault.ts';
import type { Endpoint } from '../../../core/ports.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { KubeClients } from '../../../rack/access/kube-clients.ts';
import { createMetrics } from '../../../ui/index.ts';
import { openEventOutput } from '../../session/printing/event-output.ts';
import { serveMetrics } from '../../session/serve-metrics.ts';
import type { World } from '../../session/world.ts';
import { rackResourceLoader } from './rack-resource-loader.ts';

export interface ClusterAgentFlags {
  readonly node: string;
  readonly talosconfig: string;
  readonly kubeconfig?: string;
  readonly state: string;
  readonly metrics?: Endpoint;
  readonly output: 'text' | 'json';
}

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
    const { world, load } = rackResourceLoader(
      { rack, state, kube, kubeconfig, talosconfig: flags.talosconfig, writer: lock.writer },
      host,
    );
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
