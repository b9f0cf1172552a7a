import { bootIdOf, isOutOfService, nodeReadiness, setOutOfService, volumesOn } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

const stepId = (name: string) => `out-of-service/${name}`;

/** Kubernetes is told that a machine is off, and lets its pods and volumes go. The boot that it was in is remembered. */
export const takeOutOfService = (name: string, kube: UseKube, after: readonly string[]): Step => ({
  id: stepId(name),
  title: `Kubernetes gives up what runs on ${name}`,
  machine: name,
  after,
  timeout: minutes(5),
  check: (_past, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      if (node === undefined || isOutOfService(node)) return done;
      const boot = bootIdOf(node);
      return todo('waits for it to come back', boot === undefined ? {} : { memory: { boot } });
    }),
  apply: (_found, signal) => kube((client) => setOutOfService(client, name, true, signal)),
});

/** None of its volumes is attached to it any more, so that others may have them. */
export const volumesLeave = (name: string, kube: UseKube, after: readonly string[]): Step => ({
  id: `volumes-leave/${name}`,
  title: `Volumes are free to leave ${name}`,
  machine: name,
  after,
  timeout: minutes(15),
  check: (_past, signal) =>
    kube(async (client) => {
      const volumes = await volumesOn(client, name, signal);
      return volumes.length === 0 ? done : blocked(`still attached to it: ${volumes.join(', ')}`);
    }),
});

const neverOff = defineFault<{ name: string }>('agent/came-back-without-reboot', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} is back, and was never off: its pods may still write volumes that others have now`,
  state: ({ name }) => `${name} gets no pods: it is still out of service.`,
  remedy: ({ name }) => `Reboot ${name} (talosctl reboot), and run the same command again.`,
});

/** Pods may run again on a machine that was off: it has booted since, and has nothing of before open. */
export const putBackInService = (
  name: string,
  kube: UseKube,
  { rememberedBoot }: { readonly rememberedBoot: () => string | undefined },
): Step => ({
  id: `in-service/${name}`,
  title: `Kubernetes may send pods to ${name} again`,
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
      if (boot !== undefined && boot === rememberedBoot()) throw neverOff({ name });
      return todo('is back, and still out of service');
    }),
  apply: (_found, signal) => kube((client) => setOutOfService(client, name, false, signal)),
});

/** The boot that the machine was in when it was taken out of service. */
export const rememberedBootOf = (
  journal: { readonly pastOf: (step: string) => { readonly memory?: Readonly<Record<string, string>> } },
  name: string,
): string | undefined => journal.pastOf(stepId(name)).memory?.['boot'];
