import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { declareNodeLost } from './declare-node-lost.ts';

const online = linstorReading('view-resources-2-plus-tiebreaker');
const offline = {
  ...online,
  nodes: online.nodes.map((node) => (node.name === 'n1' ? { ...node, connection: 'OFFLINE' } : node)),
};

/** Returns the step's verdicts for readings taken 15 s apart. */
async function verdictsOn(...readings: readonly (StorageReading | undefined)[]): Promise<string> {
  const kinds: string[] = [];
  const kube = (async () => readings[kinds.length]) as UseKube;
  const step = declareNodeLost('n1', kube, { monotonic: () => seconds(15 * kinds.length) });
  while (kinds.length < readings.length) kinds.push((await step.check({} as never, new AbortController().signal)).kind);
  return kinds.join(' ');
}

describe('removing a lost node from LINSTOR', () => {
  it('declares it lost once all volumes have been healthy without it for 25 s', async () => {
    expect(await verdictsOn(offline, offline, offline)).toBe('blocked blocked todo');
  });

  it('restarts the wait if the node was online in between', async () => {
    expect(await verdictsOn(offline, online, offline, offline, offline)).toBe('blocked blocked blocked blocked todo');
  });

  it('is done only when LINSTOR lists the other nodes', async () => {
    const others = { ...online, nodes: online.nodes.filter(({ name }) => name !== 'n1') };
    expect(await verdictsOn(undefined, { ...online, nodes: [] }, others)).toBe('blocked blocked done');
  });
});
