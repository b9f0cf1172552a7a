import { type KubeObject, nameOf } from '../../../cluster/index.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { inspectManifests, type ManifestState, talosManager } from '../../status/drift/inspect-manifests.ts';

/** The Talos bootstrap manifests in upgrade order: kube-proxy before the kubelets, and the rest last. A config rollout syncs them all at once. */
const parts = {
  'kube-proxy': { title: 'Upgrade kube-proxy', has: isProxy },
  rest: {
    title: 'Sync the Talos bootstrap manifests',
    has: (one: KubeObject) => !isProxy(one),
  },
  all: { title: 'Sync the Talos bootstrap manifests with the machine config', has: () => true },
} as const;

/**
 * Applies the current bootstrap manifests of the control planes and waits for their rollout. Objects that another
 * manager has taken over are skipped. `onSynced` receives the final state.
 */
export const syncManifests = (
  part: keyof typeof parts,
  controlPlane: MachineSpec,
  cluster: Pick<ClusterAccess, 'talos' | 'kube' | 'adminKube'>,
  gates: readonly Gate[],
  onSynced: (state: ManifestState) => void = () => undefined,
): Step =>
  defineStep<readonly KubeObject[]>({
    id: `manifests/${part}`,
    title: parts[part].title,
    after: [],
    timeout: minutes(20),
    gates,
    async check(_past, signal) {
      const state = await inspectManifests(controlPlane, cluster, signal, parts[part].has);
      const { behind, unready } = state;
      if (behind.length > 0) return todo(`outdated: ${behind.map(nameOf).join(', ')}`, { found: behind });
      if (unready !== undefined) return blocked(unready);
      onSynced(state);
      return done;
    },
    apply: (behind, signal) =>
      (cluster.adminKube ?? cluster.kube)(async (client) => {
        for (const object of behind) await client.applyFor(talosManager, object, { isForced: true }, signal);
      }),
  });

function isProxy({ metadata }: KubeObject): boolean {
  return metadata.name === 'kube-proxy';
}
