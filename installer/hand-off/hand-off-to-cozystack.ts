import {
  cozystackPackage,
  type KubeObject,
  orderForApply,
  readObjects,
  readPlatform,
  referenceTo,
} from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { blocked, done, type Plan } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { applyObjects } from '../steps/apply-objects.ts';
import { oneFluxGate } from './one-flux-gate.ts';

const releaseStalled = defineFault<{ says: string }>('installer/cozystack-stalled', {
  kind: 'operator',
  title: ({ says }) => `A Cozystack release has stalled: ${says}`,
  state: () => 'The cluster is running. Releases that do not depend on this one continue.',
  remedy: () =>
    'Fix it, usually with `kubectl edit package cozystack.cozystack-platform`, then run the same command again.',
});

/**
 * Runs the Cozystack installer, which includes its own Flux, configures it for the rack, and waits for all of its
 * releases.
 */
export function handOffToCozystack(
  spec: RackSpec,
  manifest: readonly KubeObject[],
  kube: UseKube,
  after: readonly string[],
): Plan {
  const { first, rest } = orderForApply(manifest);
  const platformPackage = cozystackPackage(spec);
  const { apiVersion, kind } = platformPackage;
  // The Cozystack operator has no readiness probe. It is working once it has created this object.
  const offered = { ...referenceTo(platformPackage), kind: 'PackageSource' };
  return [
    {
      ...applyObjects({
        id: 'cozystack/installer',
        title: 'Install the Cozystack operator',
        after,
        kube,
        objects: [...first, ...rest],
        read: (client, signal) => readObjects([...manifest.map(referenceTo), offered], client, signal),
      }),
      gates: [oneFluxGate('flux-system', kube)],
    },
    applyObjects({
      id: 'cozystack/package',
      title: 'Apply the Cozystack platform Package',
      after: ['cozystack/installer'],
      kube,
      objects: [platformPackage],
      read: (client, signal) =>
        readObjects([referenceTo(platformPackage)], client, signal, [{ apiVersion, kind, condition: 'Ready' }]),
    }),
    {
      id: 'cozystack/releases',
      title: 'Wait for all Cozystack releases to be ready',
      after: ['cozystack/package'],
      // This usually takes 20 to 30 minutes.
      timeout: minutes(60),
      async check(_past, signal) {
        const all = await kube((client) => readPlatform(spec, client, signal));
        const notReady = all.filter(({ state }) => state !== 'ready');
        const [worst] = notReady;
        if (worst === undefined) return done;
        if (worst.state === 'failed') throw releaseStalled(worst);
        return blocked(`${all.length - notReady.length} of ${all.length} ready; ${worst.says}`);
      },
    },
  ];
}
