import { internalAddresses, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { defineFault, faultFrom } from '../../../core/fault.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { Look } from '../../../rack/machines/choosing/find-machine.ts';
import type { Identity } from '../../../rack/machines/choosing/resolve-machines.ts';

const notSilent = defineFault<{ name: string; why: string }>('installer/not-silent', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, why }) => `${name} is not dead: ${why}`,
  state: () => 'Nothing more was taken from it.',
  remedy: ({ name }) =>
    `Run rackwright reset without --dead for ${name}: it leaves by itself and its disk is wiped. If it is to be taken for dead, switch it off first.`,
});

/** A reboot, or a switch that starts anew, is over by then; Kubernetes misses a node after 40 to 50 s. */
const silentSpan: Millis = seconds(60);
/** For how long it is waited for that Kubernetes misses it or answers at all, and that nobody else answers at its address. */
const patience: Millis = minutes(3);

export interface ProveSilent {
  /** Its name in the rack file. */
  readonly name: string;
  /** Where it may answer. */
  readonly addresses: () => readonly string[];
  /** Whether it is this machine that answers there, and not the one that has its place now. */
  readonly isIt: (identity: Identity) => boolean;
  readonly look: Look;
  readonly kube: UseKube;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/**
 * A machine answers nobody: its Talos at none of its addresses for a minute, and its kubelet not to Kubernetes. Where Kubernetes does not
 * answer either, which may be for want of this very machine, it is listened to for three minutes. Only reads.
 * Silence proves no death, so this is what a person is asked on top of, never instead.
 */
export function proveSilent({ name, addresses, isIt, look, kube, clock }: ProveSilent): Step {
  let silentSince: Millis | undefined;
  let doubtfulSince: Millis | undefined;
  let isKubeSilent = false;
  const hears = async (signal: AbortSignal): Promise<string | undefined> => {
    const doubt = await hearTalos({ name, addresses, isIt, look }, signal);
    if (doubt !== undefined) return doubt;
    isKubeSilent = false;
    return kube(async (client) => {
      const node = await nodeOf(name, addresses(), client, signal);
      const conditions = (node?.['status'] as NodeStatus | undefined)?.conditions ?? [];
      const ready = conditions.find(({ type }) => type === 'Ready');
      // False is the kubelet's own word, too; Unknown is what Kubernetes says when it hears nothing.
      return ready === undefined || ready.status === 'Unknown' ? undefined : stillReports(name, node);
    }).catch((thrown: unknown) => {
      if (faultFrom(thrown).kind !== 'environment') throw thrown;
      isKubeSilent = true;
      return undefined;
    });
  };
  return {
    id: `silent/${name}`,
    title: `${name} answers nobody`,
    machine: name,
    after: [],
    timeout: minutes(10),
    async check(_past, signal) {
      const why = await hears(signal);
      const now = clock.monotonic();
      if (why !== undefined) {
        silentSince = undefined;
        doubtfulSince ??= now;
        if (now - doubtfulSince >= patience) throw notSilent({ name, why });
        return blocked(why);
      }
      doubtfulSince = undefined;
      silentSince ??= now;
      if (now - silentSince >= (isKubeSilent ? patience : silentSpan)) return done;
      return blocked(
        isKubeSilent
          ? 'is silent, and so is Kubernetes; it is listened to for three minutes'
          : 'is silent; it is listened to for a minute',
      );
    },
  };
}

type Listening = Omit<ProveSilent, 'kube' | 'clock'>;

/** A backup lies between the proof of silence and what rests on it, and may take minutes. */
export const stillSilentGate = (listening: Listening): Gate => ({
  id: 'still-silent',
  title: 'The dead machine has not come back',
  isFinal: true,
  async check(_found, signal) {
    const doubt = await hearTalos(listening, signal);
    return doubt === undefined ? pass : wait(doubt);
  },
});

/** Throws when the machine answers; gives why it is open who does. */
async function hearTalos({ name, addresses, isIt, look }: Listening, signal: AbortSignal): Promise<string | undefined> {
  for (const address of addresses()) {
    const answer = await look(address, signal).catch((thrown: unknown) => faultFrom(thrown));
    if ('mode' in answer) {
      const macs = answer.links.filter(({ isPhysical }) => isPhysical).map(({ mac }) => mac);
      const { uuid } = answer;
      if (!isIt({ macs, ...(uuid === undefined ? {} : { uuid }) })) continue;
      throw notSilent({ name, why: `its Talos answers at ${address} and is ${answer.stage}` });
    }
    if (answer.kind === 'bug') throw answer;
    if (answer.code !== 'talos/unreachable') return answer.message;
  }
  return undefined;
}

/** A kubelet may have another name than its machine: the node of that name, or else one with an address of the machine. */
async function nodeOf(name: string, addresses: readonly string[], client: KubeClient, signal: AbortSignal) {
  const node = await client.get('v1', 'Node', name, undefined, signal);
  if (node !== undefined) return node;
  const nodes = await client.list('v1', 'Node', undefined, signal);
  return nodes.find((one) => internalAddresses(one).some((address) => addresses.includes(address)));
}

const stillReports = (name: string, node: KubeObject | undefined): string =>
  `its kubelet still reports to Kubernetes${node === undefined || node.metadata.name === name ? '' : ` as the node ${node.metadata.name}`}`;

interface NodeStatus {
  readonly conditions?: readonly { readonly type: string; readonly status: string }[];
}
