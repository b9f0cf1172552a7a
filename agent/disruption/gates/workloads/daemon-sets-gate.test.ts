import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../../cluster/index.ts';
import { pass, wait } from '../../../../core/plan/gate.ts';
import { mentioning } from '../../../../test/fakes/mentions.ts';
import { daemonSetsGate } from './daemon-sets-gate.ts';

const ready = (status: string) => ({ conditions: [{ type: 'Ready', status }] });
const pod = (nodeName: string, status: string, kind = 'DaemonSet') => ({
  metadata: { name: 'cilium', namespace: 'net', ownerReferences: [{ kind }] },
  spec: { nodeName },
  status: ready(status),
});
const nodes = Object.entries({ a: 'True', b: 'True', dead: 'Unknown' }).map(([name, status]) => ({
  kind: 'Node',
  metadata: { name },
  spec: { unschedulable: name === 'a' },
  status: ready(status),
}));

function evaluate(where: Parameters<typeof daemonSetsGate>[0], ...pods: ReturnType<typeof pod>[]) {
  const client = {
    list: async (_: string, kind: string) => (kind === 'Pod' ? pods : nodes),
    podsOn: async (name: string) => pods.filter(({ spec }) => spec.nodeName === name),
  };
  return daemonSetsGate(where, (use) => use(client as unknown as KubeClient)).check(
    undefined,
    new AbortController().signal,
  );
}

describe('daemonSetsGate', () => {
  it("holds an uncordon until the node's own DaemonSet pods are ready", async () => {
    expect(await evaluate({ on: 'a' }, pod('a', 'False'))).toEqual(wait(mentioning('net/cilium', 'a')));
    expect(await evaluate({ on: 'a' }, pod('a', 'True'), pod('a', 'False', 'Job'), pod('b', 'False'))).toEqual(pass);
  });

  it('passes at once for the only schedulable node, whose DaemonSets may depend on a pending pod', async () => {
    expect(await evaluate({ on: 'b' }, pod('b', 'False'))).toEqual(pass);
  });

  it('holds a drain until the DaemonSet pods of the receiving nodes are ready', async () => {
    expect(await evaluate({ beside: ['a'] }, pod('b', 'False'))).toEqual(wait(mentioning('net/cilium', 'b')));
    expect(await evaluate({ beside: ['a'] }, pod('a', 'False'), pod('dead', 'False'))).toEqual(pass);
  });
});
