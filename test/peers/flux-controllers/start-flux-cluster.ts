import { readFileSync } from 'node:fs';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import {
  adaptFluxManifest,
  connectKube,
  type KubeClient,
  type KubeObject,
  parseManifests,
} from '../../../cluster/index.ts';
import { digText } from '../../../cluster/kube/kube-object.ts';
import { openTransport } from '../../../cluster/kube/wire/kube-transport.ts';
import { millis } from '../../../core/values/millis.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import type { ControlPlanePrograms } from '../kube-apiserver/build-control-plane.ts';
import { startControlPlane } from '../kube-apiserver/start-control-plane.ts';
import type { FluxPrograms } from './build-flux.ts';
import { type FluxPod, startFluxPod } from './start-flux-pod.ts';

export interface FluxCluster {
  readonly client: KubeClient;
  /** An admin kubeconfig. */
  readonly kubeconfig: string;
  /** The Flux manifest to apply, with the released CRDs. */
  readonly manifest: readonly KubeObject[];
  /** Runs the pod of the existing Deployment, and reports it Available once its probes pass. */
  startPod(): Promise<FluxPod>;
  stop(): Promise<void>;
}

/** Starts a real kube-apiserver without Flux. */
export async function startFluxCluster(
  controlPlane: ControlPlanePrograms,
  programs: FluxPrograms,
): Promise<FluxCluster> {
  const credentials = await createKubeCredentials();
  const server = await startControlPlane(controlPlane, credentials);
  const kubeconfig = await credentials.kubeconfig(server.port);
  const client = connectKube(kubeconfig);
  const transport = openTransport(kubeconfig);
  const isUp = () => client.readyz().catch(() => false);
  while (!(await isUp())) await nodeClock.sleep(millis(100));
  let pod: FluxPod | undefined;

  const tokenOf = async (account: string): Promise<string> => {
    const request = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { audiences: [] } };
    const answer = await transport.send({
      method: 'POST',
      path: `/api/v1/namespaces/flux-system/serviceaccounts/${account}/token`,
      contentType: 'application/json',
      body: JSON.stringify(request),
      what: `a token of ${account}`,
    });
    return digText(JSON.parse(answer), 'status', 'token') ?? '';
  };

  return {
    client,
    kubeconfig,
    manifest: withDefinitions(programs.definitions),
    async startPod() {
      const deployment = await client.get('apps/v1', 'Deployment', 'flux', 'flux-system');
      if (deployment === undefined) throw new Error('the Flux Deployment does not exist');
      const account = digText(deployment, 'spec', 'template', 'spec', 'serviceAccountName') ?? 'default';
      pod = await startFluxPod(deployment, {
        programs: programs.controllers,
        kubeconfig: withToken(kubeconfig, await tokenOf(account)),
      });
      await transport.send({
        method: 'PATCH',
        path: '/apis/apps/v1/namespaces/flux-system/deployments/flux/status',
        contentType: 'application/merge-patch+json',
        body: JSON.stringify({ status: availableAt(deployment.metadata.generation) }),
        what: 'report the Deployment',
      });
      return pod;
    },
    async stop() {
      try {
        await pod?.stop();
      } finally {
        await Promise.all([client.close(), transport.close()]);
        await server.stop();
      }
    },
  };
}

/** The test manifest, with the released CRDs in place of the schemaless ones. */
function withDefinitions(definitions: readonly KubeObject[]): readonly KubeObject[] {
  const text = readFileSync(new URL('../../../simulator/flux-install.yaml', import.meta.url), 'utf8');
  const standIn = parseManifests(text, 'flux-install.yaml');
  const names = new Set(definitions.map(({ metadata }) => metadata.name));
  const others = standIn.filter(
    ({ kind, metadata }) => kind !== 'CustomResourceDefinition' || !names.has(metadata.name),
  );
  return adaptFluxManifest([...definitions, ...others], { cni: 'none', dnsDomain: 'cluster.local', hasPlatform: true });
}

function withToken(kubeconfig: string, token: string): string {
  const config = JSON.parse(kubeconfig) as { users: { name: string }[] };
  return JSON.stringify({ ...config, users: config.users.map(({ name }) => ({ name, user: { token } })) });
}

const availableAt = (generation: number | undefined) => ({
  observedGeneration: generation,
  replicas: 1,
  updatedReplicas: 1,
  readyReplicas: 1,
  availableReplicas: 1,
  conditions: [{ type: 'Available', status: 'True', reason: 'MinimumReplicasAvailable', message: 'available' }],
});
