import { describe, expect, it } from 'vitest';
import { minutes } from '../../../core/values/millis.ts';
import { readDrbdState, reconnectDrbd } from '../../../node-agent/drbd/reconnect-drbd.ts';
import type { NodeHost } from '../../../node-agent/node-host.ts';
import { nodePrograms } from '../../../simulator/node/node-programs.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { drbdEvents, drbdReading } from '../../../test/recorded/recorded-storage.ts';
import { proposeDiscard, proposeRepairs } from './propose-repairs.ts';
import type { RepairDeps } from './repair-deps.ts';

const { signal } = new AbortController();
const past = { uncertain: false, confirmed: false };

/** Three nodes that replay a recorded DRBD 9 situation. `ran` collects the drbdadm commands of their agents. */
function nodesIn(situation: string, change = (_node: string, said: string) => said) {
  const now = { situation };
  const ran: string[] = [];
  const worldOf = (node: string): NodeHost => ({
    ...nodePrograms([]),
    async run(program, args) {
      if (program === 'nsenter') ran.push(`${node}: ${args.slice(args.indexOf('drbdadm') + 1).join(' ')}`);
      return { exitCode: 0, errors: '', output: change(node, drbdEvents(now.situation).get(node) ?? '') };
    },
  });
  const deps: RepairDeps = {
    clock: new VirtualClock(),
    read: async () => drbdReading(now.situation),
    satellite: () => Promise.reject(new Error('no satellite pod')),
    send: () => Promise.reject(new Error('LINSTOR must not be called')),
    agent: { listen: (node) => readDrbdState(worldOf(node)), link: (node, link) => reconnectDrbd(worldOf(node), link) },
  };
  const reading = drbdReading(situation);
  const resource = reading.replicas[0]?.resource ?? '';
  const repairs = () => proposeRepairs(reading, new Map(), deps, signal);
  return {
    now,
    ran,
    deps,
    repairs,
    discard: (victim: string) => proposeDiscard(reading, { resource, victim }, deps, signal),
  };
}

const on = (node: string, from: string | RegExp, to: string) => (name: string, said: string) =>
  name === node ? said.replace(from, to) : said;

describe('StandAlone replicas', () => {
  it('reconnect from the StandAlone end and are healthy only after the resync', async () => {
    const { now, ran, repairs } = nodesIn('11');
    const [connect, whole] = (await repairs()).plan;
    await applyStep(connect!);
    expect(ran).toEqual(['n1: connect r0:n3']);
    now.situation = '03';
    expect([await connect?.check(past, signal), await whole?.check(past, signal)]).toMatchObject([
      { kind: 'done' },
      { kind: 'blocked' },
    ]);
    now.situation = '04';
    expect(await whole?.check(past, signal)).toEqual({ kind: 'done' });
  });

  it('are reported as a split brain if they disconnect again, and nothing is discarded', async () => {
    const { ran, repairs } = nodesIn('17');
    const [connect] = (await repairs()).plan;
    await applyStep(connect!);
    await expect(connect?.check(past, signal)).rejects.toThrow(mentions('n1', 'Primary', '512 KiB', 'n2', 'Secondary'));
    expect(ran.join()).not.toContain('discard');
  });

  it('discard the changes of the named node before other nodes connect', async () => {
    const { now, ran, discard } = nodesIn('17');
    const [step] = await discard('n2');
    await applyStep(step!);
    expect([ran[0], ran.filter((line) => line.includes('discard')).length]).toEqual([
      'n2: connect --discard-my-data r1:n1',
      1,
    ]);
    now.situation = '16';
    expect(await step?.check(past, signal)).toEqual({ kind: 'done' });
  });

  it.each([
    ['the replica is Primary', mentions('n1', 'Primary'), '17', 'n1', undefined],
    ['the node has no diskful replica', mentions('r1', 'n3'), '17', 'n3', undefined],
    ['the replica is connected', mentions('n3', 'n2'), '11', 'n3', undefined],
    [
      'another node uses the replica',
      mentions('n2', 'n3'),
      '17',
      'n2',
      on('n2', 'Connected role:Secondary', 'Connected role:Primary'),
    ],
    [
      'the source is not UpToDate',
      mentions('n1', 'UpToDate'),
      '17',
      'n2',
      on('n1', ' disk:UpToDate', ' disk:Inconsistent'),
    ],
    ['the source does not report', mentions('DRBD', 'n1'), '17', 'n2', on('n1', /[^]*/, '')],
    [
      'other replicas are split',
      mentions('n2', 'n1', 'StandAlone'),
      '05',
      'n3',
      on('n2', 'n1 connection:Connected', 'n1 connection:StandAlone'),
    ],
  ])('discard nothing when %s', async (_what, why, situation, victim, change) => {
    await expect(nodesIn(situation, change).discard(victim)).rejects.toThrow(why);
  });

  it('discard nothing that a pod started using after planning, because the agent rechecks', async () => {
    const { deps, ran } = nodesIn('17');
    const { obstacles } = await deps.agent.link('n1', { resource: 'r1', peers: ['n2'], how: 'discard' });
    expect([obstacles.length, ran]).toEqual([1, []]);
  });

  it('are not confused with a network failure', async () => {
    expect(await nodesIn('05').repairs()).toEqual({ plan: [], left: [expect.stringContaining('Connecting')] });
  });
});

describe('a resync', () => {
  async function watched(span: number, change?: Parameters<typeof nodesIn>[1]) {
    const nodes = nodesIn('02', change);
    const { plan } = await nodes.repairs();
    for (const step of plan) await step.check(past, signal);
    await nodes.deps.clock.sleep(minutes(span));
    return { ...nodes, step: plan[0]!, whole: plan.at(-1)! };
  }

  it('is left alone before the stall timeout and while it makes progress', async () => {
    const { now, step } = await watched(9);
    expect(await step.check(past, signal)).toMatchObject({ kind: 'blocked' });
    now.situation = '03';
    expect(await step.check(past, signal)).toEqual({ kind: 'done' });
  });

  it('is restarted once from its target after ten minutes, and then times out', async () => {
    const { ran, step, whole } = await watched(10);
    await applyStep(step);
    expect(ran).toEqual(['n2: disconnect r0:n1', 'n2: connect r0:n1']);
    expect(await step.check(past, signal)).toMatchObject({ kind: 'blocked' });
    await expect(whole.check(past, signal)).rejects.toMatchObject({ code: 'agent/storage-not-mended' });
  });

  it('is not restarted while the source has lost another connection', async () => {
    const { step } = await watched(10, on('n1', 'n3 connection:Connected', 'n3 connection:Connecting'));
    await expect(step.check(past, signal)).rejects.toThrow(mentions('n1', 'n3', 'Connecting'));
  });
});
