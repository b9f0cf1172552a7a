import { bootIdOf, isOutOfService, nodeReadiness, setOutOfService, volumesOn } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

const stepId = (name: string) => `out-of-service/${name}`;

/**
 * Step that applies the out-of-service taint, so that Kubernetes releases the node's pods and volumes. Records the
 * node's boot ID.
 */
export const takeOutOfService = (name: string, kube: UseKube, after: readonly string[]): Step => ({
  id: stepId(name),
  title: `Taint ${name} as out-of-service`,
  machine: name,
  after,
  timeout: minutes(5),
  check: (_past, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      if (node === undefined || isOutOfService(node)) return done;
      const boot = bootIdOf(node);
      return todo('Kubernetes is waiting for the node to return', boot === undefined ? {} : { memory: { boot } });
    }),
  apply: (_found, signal) => kube((client) => setOutOfService(client, name, true, signal)),
});

/** Step that waits until no volume is attached to the node, so that other nodes can attach them. */
export const waitForVolumesDetached = (name: string, kube: UseKube, after: readonly string[]): Step => ({
  id: `volumes-leave/${name}`,
  title: `Wait for volumes to detach from ${name}`,
  machine: name,
  after,
  timeout: minutes(15),
  check: (_past, signal) =>
    kube(async (client) => {
      const volumes = await volumesOn(client, name, signal);
      return volumes.length === 0 ? done : blocked(`still attached: ${volumes.join(', ')}`);
    }),
});

const returnedWithoutReboot = defineFault<{ name: string }>('agent/came-back-without-reboot', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) =>
    `${name} is back without having rebooted: its pods may still write to volumes that other nodes now use`,
  state: ({ name }) => `${name} is still out of service and gets no pods.`,
  remedy: ({ name }) => `Reboot ${name} (talosctl reboot), then run the same command again.`,
});

/**
 * Step that removes the out-of-service taint. The node must have rebooted, so that it holds no volume open from before.
 */
export const putBackInService = (
  name: string,
  kube: UseKube,
  { rememberedBoot }: { readonly rememberedBoot: () => string | undefined },
): Step => ({
  id: `in-service/${name}`,
  title: `Remove the out-of-service taint from ${name}`,
  machine: name,
  after: [],
  timeout: minutes(10),
  check: (_past, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      if (node === undefined || !isOutOfService(node)) return done;
      const is = nodeReadiness(node);
      if (is.kind !== 'ready') return blocked(is.reason);
      const boot = bootIdOf(node);
      if (boot !== undefined && boot === rememberedBoot()) throw returnedWithoutReboot({ name });
      return todo('is back, but still out of service');
    }),
  apply: (_found, signal) => kube((client) => setOutOfService(client, name, false, signal)),
});

/** Returns the boot ID recorded when the machine was taken out of service. */
export const recordedBootId = (
  journal: { readonly pastOf: (step: string) => { readonly memory?: Readonly<Record<string, string>> } },
  name: string,
): string | undefined => journal.pastOf(stepId(name)).memory?.['boot'];
