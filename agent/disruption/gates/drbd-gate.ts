import { type KubeClient, readLocalVolumes, readStorage, type StorageReading } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { type Gate, type GateVerdict, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import {
  evaluateNodeDowntime,
  type NodeDowntimeVerdict,
  type StorageSample,
} from '../volumes/evaluate-node-downtime.ts';
import type { DisruptionPolicy } from './disruption-policy.ts';
import { drbdDevices, unprobedDrbdCandidate } from './drbd-devices.ts';

const unmanagedDrbdDevices = defineFault<{ name: string; devices: readonly string[] }>('agent/drbd-in-use', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, devices }) => `${name} has DRBD devices that LINSTOR does not manage: ${devices.join(', ')}`,
  state: ({ name }) => `${name} was not shut down: Rackwright cannot tell whether another node has the same data.`,
  remedy: ({ name }) =>
    `Check with drbdadm status that each resource is UpToDate on another node, remove them from ${name}, then run the same command again.`,
});

const wouldBeOffline = defineFault<{ name: string; offline: readonly string[] }>('agent/volumes-offline', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, offline }) => `These volumes would be offline while ${name} is down: ${offline.join('; ')}`,
  state: ({ name }) => `${name} was not shut down.`,
  remedy: () =>
    'Run the same command with --offline-volumes REASON, or give the LINSTOR volumes another replica or a tie-breaker.',
});

export interface DrbdGateOptions extends Pick<DisruptionPolicy, 'offlineBecause'> {
  readonly name: string;
  readonly kube: UseKube;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
}

/**
 * Requires LINSTOR to show, for 25 s, an UpToDate replica of every volume on another node. Without LINSTOR, the machine
 * must have no DRBD device. A volume in a local pool has no other replica.
 */
export const drbdGate = ({
  name,
  kube,
  clock,
  offlineBecause,
}: DrbdGateOptions): Gate<{ observation: TalosObservation }> => ({
  id: 'drbd',
  title: 'Every volume has an UpToDate replica on another node',
  hint: 'Run rackwright storage status to see each replica and the remaining resync time.',
  isFinal: true,
  async check({ observation }, signal) {
    const linstor = await kube((client) => pollLinstor({ name, clock }, client, signal));
    const known = linstor?.reading.replicas.flatMap(({ node, minors }) => (node === name ? minors : [])) ?? [];
    if (linstor?.verdict.kind === 'held') return wait(linstor.verdict.reason);
    const devices = drbdDevices(observation).filter((device) => !known.includes(minorOf(device)));
    if (devices.length > 0) return stop(unmanagedDrbdDevices({ name, devices }));
    const unprobed = linstor === undefined ? unprobedDrbdCandidate(observation) : undefined;
    if (unprobed !== undefined) return wait(`cannot tell whether DRBD uses ${unprobed}`);
    const local = await kube((client) => readLocalVolumes(client, name, signal));
    const offline = [
      ...(linstor?.verdict.offline ?? []),
      ...local.map((volume) => `${volume} has its only replica on this node`),
    ];
    return evaluateOffline(name, offline, offlineBecause);
  },
});

/** Returns the minor number: 1000 for `drbd1000` and `drbd1000p1`. */
const minorOf = (device: string) => Number(/\d+/.exec(device)?.[0]);

const pollInterval: Millis = seconds(5);

/**
 * Polls LINSTOR until there is a verdict. Returns `undefined` if there is no LINSTOR or the machine is not one of its
 * nodes.
 */
async function pollLinstor(
  { name, clock }: Pick<DrbdGateOptions, 'name' | 'clock'>,
  client: KubeClient,
  signal: AbortSignal,
): Promise<{ reading: StorageReading; verdict: Exclude<NodeDowntimeVerdict, { kind: 'poll-again' }> } | undefined> {
  const samples: StorageSample[] = [];
  for (;;) {
    const reading = await readStorage(client, signal);
    const isElsewhere =
      reading !== undefined && reading.nodes.length > 0 && !reading.nodes.some((one) => one.name === name);
    if (reading === undefined || isElsewhere) return undefined;
    samples.push({ at: clock.monotonic(), reading });
    const verdict = evaluateNodeDowntime(samples, name);
    if (verdict.kind !== 'poll-again') return { reading, verdict };
    await clock.sleep(pollInterval, signal);
  }
}

function evaluateOffline(name: string, offline: readonly string[], reason: string | undefined): GateVerdict {
  if (offline.length === 0) return pass;
  if (reason === undefined) return stop(wouldBeOffline({ name, offline }));
  return { kind: 'pass', overridden: [{ check: 'drbd', says: offline.join('; '), reason }] };
}
