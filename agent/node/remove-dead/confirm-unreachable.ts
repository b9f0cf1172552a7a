import { internalAddresses, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { defineFault, faultFrom } from '../../../core/fault.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { InspectAddress } from '../../../rack/machines/matching/find-machine.ts';
import type { Identity } from '../../../rack/machines/matching/resolve-machines.ts';

const stillAlive = defineFault<{ name: string; why: string }>('installer/not-silent', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} is not dead: ${why}`,
  state: () => 'The operation stopped here.',
  remedy: ({ name }) =>
    `Run rackwright reset for ${name} without --dead: it leaves gracefully and its disk is wiped. To treat it as dead, power it off first.`,
});

/** Long enough for a reboot or a network switch restart. Kubernetes notices a lost node after 40 to 50 s. */
const unreachablePeriod: Millis = seconds(60);
/**
 * How long to wait for Kubernetes to mark the node Unknown or to respond at all, and for an unidentified host at the
 * address to go away.
 */
const uncertaintyTimeout: Millis = minutes(3);

export interface ConfirmUnreachableOptions {
  /** The machine's name in the rack file. */
  readonly name: string;
  /** All addresses at which it might respond. */
  readonly addresses: () => readonly string[];
  /** Whether the responding host is this machine and not its replacement. */
  readonly isIt: (identity: Identity) => boolean;
  readonly inspect: InspectAddress;
  readonly kube: UseKube;
  /** Kubernetes is known to be down. Otherwise it has to confirm that it has lost the node too. */
  readonly isKubernetesDown: boolean;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/**
 * Read-only step that confirms a machine is unreachable: for one minute, Talos responds at none of its addresses and
 * its kubelet does not report to Kubernetes. If Kubernetes is known to be down, possibly because of this machine, the
 * wait is three minutes. Unreachable does not prove dead, so this step adds to the operator's confirmation and never
 * replaces it.
 */
export function confirmUnreachable(options: ConfirmUnreachableOptions): Step {
  const { name, addresses, isIt, inspect, kube, isKubernetesDown, clock } = options;
  let unreachableSince: Millis | undefined;
  let uncertainSince: Millis | undefined;
  let isKubeUnreachable = false;
  const findSignOfLife = async (signal: AbortSignal): Promise<string | undefined> => {
    const doubt = await probeAddresses({ name, addresses, isIt, inspect }, signal);
    if (doubt !== undefined) return doubt;
    isKubeUnreachable = false;
    return kube(async (client) => {
      const node = await nodeOf(name, addresses(), client, signal);
      const conditions = (node?.['status'] as NodeStatus | undefined)?.conditions ?? [];
      const ready = conditions.find(({ type }) => type === 'Ready');
      // Ready=False is still reported by the kubelet. Only Unknown means that Kubernetes hears nothing from it.
      return ready === undefined || ready.status === 'Unknown' ? undefined : stillReports(name, node);
    }).catch((thrown: unknown) => {
      if (faultFrom(thrown).kind !== 'environment') throw thrown;
      isKubeUnreachable = true;
      return undefined;
    });
  };
  return {
    id: `silent/${name}`,
    title: `Confirm that ${name} is unreachable`,
    machine: name,
    after: [],
    timeout: minutes(10),
    async check(_past, signal) {
      const why = await findSignOfLife(signal);
      const now = clock.monotonic();
      if (why !== undefined) {
        unreachableSince = undefined;
        uncertainSince ??= now;
        if (now - uncertainSince >= scaleTimeout(uncertaintyTimeout)) throw stillAlive({ name, why });
        return blocked(why);
      }
      uncertainSince = undefined;
      if (isKubeUnreachable && !isKubernetesDown)
        return blocked('is unreachable, but the Kubernetes API does not respond to confirm it');
      unreachableSince ??= now;
      if (now - unreachableSince >= scaleTimeout(isKubeUnreachable ? uncertaintyTimeout : unreachablePeriod))
        return done;
      return blocked(
        isKubeUnreachable
          ? 'is unreachable, and the Kubernetes API is too; watching for 3 minutes'
          : 'is unreachable; watching for 1 minute',
      );
    },
  };
}

type ProbeOptions = Omit<ConfirmUnreachableOptions, 'kube' | 'isKubernetesDown' | 'clock'>;

/**
 * Rechecks that the machine is unreachable. The backup between the first check and the steps that rely on it can take
 * minutes.
 */
export const stillUnreachableGate = (probe: ProbeOptions): Gate => ({
  id: 'still-silent',
  title: 'The dead machine is still unreachable',
  isFinal: true,
  async check(_found, signal) {
    const doubt = await probeAddresses(probe, signal);
    return doubt === undefined ? pass : wait(doubt);
  },
});

/** Throws if the machine responds. Returns a reason if a host responds that cannot be identified. */
async function probeAddresses(
  { name, addresses, isIt, inspect }: ProbeOptions,
  signal: AbortSignal,
): Promise<string | undefined> {
  for (const address of addresses()) {
    const answer = await inspect(address, signal).catch((thrown: unknown) => faultFrom(thrown));
    if ('mode' in answer) {
      const macs = answer.links.filter(({ isPhysical }) => isPhysical).map(({ mac }) => mac);
      const { uuid } = answer;
      if (!isIt({ macs, ...(uuid === undefined ? {} : { uuid }) })) continue;
      throw stillAlive({ name, why: `Talos responds at ${address} (stage: ${answer.stage})` });
    }
    if (answer.kind === 'bug') throw answer;
    if (answer.code !== 'talos/unreachable') return answer.message;
  }
  return undefined;
}

/** Finds the machine's Node by name, or else by address, since a kubelet may use a different name. */
async function nodeOf(name: string, addresses: readonly string[], client: KubeClient, signal: AbortSignal) {
  const node = await client.get('v1', 'Node', name, undefined, signal);
  if (node !== undefined) return node;
  const nodes = await client.list('v1', 'Node', undefined, signal);
  return nodes.find((one) => internalAddresses(one).some((address) => addresses.includes(address)));
}

const stillReports = (name: string, node: KubeObject | undefined): string =>
  `its kubelet still reports to Kubernetes${node === undefined || node.metadata.name === name ? '' : ` as node ${node.metadata.name}`}`;

interface NodeStatus {
  readonly conditions?: readonly { readonly type: string; readonly status: string }[];
}
