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
  title: ({ name, devices }) => `${name} holds replicas of DRBD volumes that no LINSTOR knows: ${devices.join(', ')}`,
  state: ({ name }) => `${name} was not taken down: nothing here can tell whether another machine has the same data.`,
  remedy: ({ name }) =>
    `See with drbdadm status that each of them is UpToDate elsewhere, take them off ${name}, and run the same command again.`,
});

const wouldBeOffline = defineFault<{ name: string; offline: readonly string[] }>('agent/volumes-offline', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, offline }) => `Nobody could use these volumes while ${name} is down: ${offline.join('; ')}`,
  state: ({ name }) => `${name} was not taken down.`,
  remedy: () =>
    'Run the same command with --offline-volumes REASON, or give those of LINSTOR another copy or a tie-breaker.',
});

export interface DrbdGate extends Pick<Allowances, 'offlineBecause'> {
  readonly name: string;
  readonly kube: UseKube;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep'>;
}

/**
 * LINSTOR shows for 25 s that current copies of all volumes are elsewhere; without LINSTOR, no DRBD volume is on the machine.
 * A volume in a local pool has no other copy.
 */
export const drbdGate = ({ name, kube, clock, offlineBecause }: DrbdGate): Gate<{ observation: TalosObservation }> => ({
  id: 'drbd',
  title: 'Current copies of all volumes are on other machines',
  hint: 'rackwright storage status shows each copy, and how long a resync still takes.',
  isFinal: true,
  async check({ observation }, signal) {
    const told = await kube((client) => lookOn({ name, clock }, client, signal));
    const known = told?.reading.replicas.flatMap(({ node, minors }) => (node === name ? minors : [])) ?? [];
    if (told?.verdict.kind === 'held') return wait(told.verdict.reason);
    const devices = drbdDevices(observation).filter((device) => !known.includes(minorOf(device)));
    if (devices.length > 0) return stop(inUse({ name, devices }));
    const unread = told === undefined ? unreadForDrbd(observation) : undefined;
    if (unread !== undefined) return wait(`whether DRBD uses ${unread} is not known`);
    const local = await kube((client) => readLocalVolumes(client, name, signal));
    const offline = [...(told?.verdict.offline ?? []), ...local.map((volume) => `${volume} has its only copy there`)];
    return answerOffline(name, offline, offlineBecause);
  },
});

/** 1000 of `drbd1000` and `drbd1000p1`. */
const minorOf = (device: string) => Number(/\d+/.exec(device)?.[0]);

const lookEvery: Millis = seconds(5);

/** Looks as long as it takes to judge; `undefined` when there is no LINSTOR, or the machine is none of its nodes. */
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
