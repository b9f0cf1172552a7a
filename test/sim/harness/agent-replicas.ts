import { setTimeout } from 'node:timers/promises';
import { agentApiVersion, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import { dig, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { parseManifests } from '../../../cluster/kube/parse-manifests.ts';
import type { StampedEvent } from '../../../core/event.ts';
import { talosAccountDefinition } from '../../fakes/stub-definition.ts';
import { expectExit } from './expect-exit.ts';
import type { CommandHost, TestRack } from './start-test-rack.ts';

/** Adds the cluster agent to the rack file. */
export async function addAgentKey(testRack: TestRack, settings: object): Promise<void> {
  const plain = { isPlain: true } as const;
  const recipients = [(await testRack.run(['secrets', 'public-key'], plain)).out.trim()];
  const clusterAgent = { image: 'registry.example/rackwright:1', level: 'manage', ...settings };
  await testRack.changeFile(
    (text) => `${text}\nsecrets: ${JSON.stringify({ recipients })}\nclusterAgent: ${JSON.stringify(clusterAgent)}\n`,
  );
}

/** Also does what the manual says to do before the agent is deployed on a running cluster. */
export async function enableAgent(testRack: TestRack, settings: object): Promise<void> {
  await addAgentKey(testRack, settings);
  expectExit(await testRack.run(['upgrade', '--only', 'config', '--yes']), 0);
}

/** Applies the output of `cluster-agent manifests` as Flux would, and returns the Rack. */
export async function applyManifests(testRack: TestRack, kube: KubeClient): Promise<KubeObject> {
  const { out } = await testRack.run(['cluster-agent', 'manifests'], { isPlain: true });
  const objects = parseManifests(out, 'manifests');
  for (const object of [talosAccountDefinition, ...objects]) {
    const isCustom = /^(talos|rackwright)\.dev\//.test(object.apiVersion);
    while (isCustom && (await kube.listResource(object.apiVersion, `${object.kind.toLowerCase()}s`)) === undefined)
      await setTimeout(100);
    await kube.applyFor('kustomize-controller', object, { isForced: true });
  }
  return objects.at(-1) as KubeObject;
}

const operationRef = {
  apiVersion: agentApiVersion,
  kind: 'Operation',
  metadata: { name: 'demo', namespace: rackwrightNamespace },
};

export const annotate = (kube: KubeClient, name: string, value: string): Promise<void> =>
  kube.change({
    ...operationRef,
    metadata: { ...operationRef.metadata, annotations: { [`rackwright.dev/${name}`]: value } },
  });

/** Waits for a phase of the Operation, and returns its status. Throws if it fails or is blocked unexpectedly. */
export async function untilPhase(kube: KubeClient, phase: string, from?: string): Promise<Record<string, unknown>> {
  for (let isLeft = from === undefined; ; ) {
    await setTimeout(200);
    const found = await kube.get(agentApiVersion, 'Operation', 'demo', rackwrightNamespace).catch(() => undefined);
    const status = dig(found, 'status') as Record<string, unknown> | undefined;
    if (status === undefined) continue;
    isLeft ||= status['phase'] !== from;
    if (isLeft && status['phase'] === phase) return status;
    if (isLeft && ['Failed', 'Blocked'].includes(String(status['phase']))) throw new Error(JSON.stringify(status));
  }
}

export interface ReplicaOptions {
  readonly args: readonly string[];
  readonly host?: CommandHost;
  readonly env?: Readonly<Record<string, string>>;
  readonly onEvent?: (event: StampedEvent, send: (signal: 'SIGKILL' | 'SIGTERM') => void) => void;
}

/** Runs a replica, and starts it again after a signal, as the kubelet would. Returns a function that stops it. */
export function startReplica(testRack: TestRack, { args, onEvent, ...place }: ReplicaOptions): () => Promise<void> {
  const stopped = new AbortController();
  const supervise = async () => {
    while (!stopped.signal.aborted) {
      let isTerminated = false as boolean;
      const run = await testRack.run(args, {
        ...place,
        killOn: stopped.signal,
        onEvent(event, interrupt, kill) {
          if (process.env['RACKWRIGHT_TRACE']) console.log(args[4], JSON.stringify(event).slice(0, 330));
          onEvent?.(event, (signal) => {
            isTerminated = signal === 'SIGTERM';
            if (isTerminated) interrupt('SIGTERM');
            else kill();
          });
        },
      });
      expectExit(run, isTerminated ? 0 : 'SIGKILL');
    }
  };
  const running = supervise();
  return () => {
    stopped.abort();
    return running;
  };
}

/** The command of a replica outside a pod, with the operator's credentials. */
export const replicaArgs = (node: string): readonly string[] => [
  ...['cluster-agent', 'run', 'demo', '--node', node],
  ...['--kubeconfig', 'demo.kubeconfig', '--talosconfig', 'demo.talosconfig', '--state', `pod-${node}`],
];
