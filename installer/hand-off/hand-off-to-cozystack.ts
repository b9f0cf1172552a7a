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
  title: ({ says }) => `Cozystack has given up: ${says}`,
  state: () => 'The cluster runs; releases that do not need this one go on.',
  remedy: () =>
    'Mend it, as a rule by `kubectl edit package cozystack.cozystack-platform`, and run the same command again.',
});

/** Cozystack's own installer, which brings a Flux of its own, told what the rack is, and all of its releases ready. */
export function handOffToCozystack(
  spec: RackSpec,
  manifest: readonly KubeObject[],
  kube: UseKube,
  after: readonly string[],
): Plan {
  const { first, rest } = orderForApply(manifest);
  const wish = cozystackPackage(spec);
  const { apiVersion, kind } = wish;
  // The operator has no probe: it is at work once it has made this.
  const offered = { ...referenceTo(wish), kind: 'PackageSource' };
  return [
    {
      ...applyObjects({
        id: 'cozystack/installer',
        title: 'Run the installer of Cozystack',
        after,
        kube,
        objects: [...first, ...rest],
        read: (client, signal) => readObjects([...manifest.map(referenceTo), offered], client, signal),
      }),
      gates: [oneFluxGate('flux-system', kube)],
    },
    applyObjects({
      id: 'cozystack/package',
      title: 'Tell Cozystack what to install',
      after: ['cozystack/installer'],
      kube,
      objects: [wish],
      read: (client, signal) =>
        readObjects([referenceTo(wish)], client, signal, [{ apiVersion, kind, condition: 'Ready' }]),
    }),
    {
      id: 'cozystack/releases',
      title: 'All releases of Cozystack are ready',
      after: ['cozystack/package'],
      // Twenty to thirty minutes are usual.
      timeout: minutes(60),
      async check(_past, signal) {
        const all = await kube((client) => readPlatform(spec, client, signal));
        const open = all.filter(({ state }) => state !== 'ready');
        const [worst] = open;
        if (worst === undefined) return done;
        if (worst.state === 'failed') throw releaseStalled(worst);
        return blocked(`${all.length - open.length} of ${all.length} ready; ${worst.says}`);
      },
    },
  ];
}
