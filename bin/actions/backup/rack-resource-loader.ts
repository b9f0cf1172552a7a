import { join, resolve } from 'node:path';
import type { ClusterAgentOptions } from '../../../agent/daemon/in-cluster/lead-cluster.ts';
import { digestOf } from '../../../agent/daemon/in-cluster/plan-summary.ts';
import { agentApiVersion, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import { dig } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import type { JournalWriter } from '../../../core/journal/journal.ts';
import { accessFilesOf } from '../../../rack/access/access-files.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { rackFileFrom } from '../../../rack/file/desired-state.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';
import { statusJobOf } from '../inspect/status.ts';

const rackMissing = defineFault<{ name: string }>('bin/rack-resource-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name }) => `Rack ${rackwrightNamespace}/${name} does not exist`,
  state: () => 'The agent starts nothing.',
  remedy: () => 'Apply the output of rackwright cluster-agent manifests, or wait for Flux to apply it.',
});

interface Pod {
  readonly rack: string;
  readonly state: string;
  readonly kube: UseKube;
  readonly kubeconfig: () => Promise<string>;
  readonly talosconfig: string;
  readonly writer: JournalWriter;
}

/**
 * Loads the Rack resource as the command line loads a rack file. In the returned world, that file, those that it refers
 * to and the kubeconfig beside it exist only in memory.
 */
export function rackResourceLoader(
  { rack, state, kube, kubeconfig, talosconfig, writer }: Pod,
  host: World,
): { readonly world: World; readonly load: ClusterAgentOptions['load'] } {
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
