import { type KubeClient, readLocalVolumes, readStorage, type StorageReading } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { type Gate, type GateAnswer, pass, stop, wait } from '../../../core/plan/gate.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { type GoingDown, judgeGoingDown, type Look } from '../volumes/judge-going-down.ts';
import type { Allowances } from './allowances.ts';
import { drbdDevices, unreadForDrbd } from './drbd-devices.ts';

const inUse = defineFault<{ name: string; devices: readonly string[] }>('agent/drbd-in-use', {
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

export interface DrbdGate extends Pick<Allowances, 'offlineBecause'> {
  readonly name: string;
  readonly kube: UseKube;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
}

/**
 * Requires LINSTOR to show, for 25 s, an UpToDate replica of every volume on another node. Without LINSTOR, the machine
 * must have no DRBD device. A volume in a local pool has no other replica.
 */
export const drbdGate = ({ name, kube, clock, offlineBecause }: DrbdGate): Gate<{ observation: TalosObservation }> => ({
  id: 'drbd',
  title: 'Every volume has an UpToDate replica on another node',
  hint: 'Run rackwright storage status to see each replica and the remaining resync time.',
  isFinal: true,
  async check({ observation }, signal) {
    const told = await kube((client) => lookOn({ name, clock }, client, signal));
    const known = told?.reading.replicas.flatMap(({ node, minors }) => (node === name ? minors : [])) ?? [];
    if (told?.verdict.kind === 'held') return wait(told.verdict.reason);
    const devices = drbdDevices(observation).filter((device) => !known.includes(minorOf(device)));
    if (devices.length > 0) return stop(inUse({ name, devices }));
    const unread = told === undefined ? unreadForDrbd(observation) : undefined;
    if (unread !== undefined) return wait(`cannot tell whether DRBD uses ${unread}`);
    const local = await kube((client) => readLocalVolumes(client, name, signal));
    const offline = [
      ...(told?.verdict.offline ?? []),
      ...local.map((volume) => `${volume} has its only replica on this node`),
    ];
    return answerOffline(name, offline, offlineBecause);
  },
});

/** Returns the minor number: 1000 for `drbd1000` and `drbd1000p1`. */
const minorOf = (device: string) => Number(/\d+/.exec(device)?.[0]);

const lookEvery: Millis = seconds(5);

/**
 * Polls LINSTOR until there is a verdict. Returns `undefined` if there is no LINSTOR or the machine is not one of its
 * nodes.
 */
async function lookOn(
  { name, clock }: Pick<DrbdGate, 'name' | 'clock'>,
  client: KubeClient,
  signal: AbortSignal,
): Promise<{ reading: StorageReading; verdict: Exclude<GoingDown, { kind: 'look-on' }> } | undefined> {
  const looks: Look[] = [];
  for (;;) {
    const reading = await readStorage(client, signal);
    const isElsewhere =
      reading !== undefined && reading.nodes.length > 0 && !reading.nodes.some((one) => one.name === name);
    if (reading === undefined || isElsewhere) return undefined;
    looks.push({ at: clock.monotonic(), reading });
    const verdict = judgeGoingDown(looks, name);
    if (verdict.kind !== 'look-on') return { reading, verdict };
    await clock.sleep(lookEvery, signal);
  }
}

function answerOffline(name: string, offline: readonly string[], reason: string | undefined): GateAnswer {
  if (offline.length === 0) return pass;
  if (reason === undefined) return stop(wouldBeOffline({ name, offline }));
  return { kind: 'pass', overridden: [{ check: 'drbd', says: offline.join('; '), reason }] };
}
