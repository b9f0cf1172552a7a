import { describe, expect, it } from 'vitest';
import { digText, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import { seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { MemoryFiles } from '../../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { volumeTestSteps, wasVolumeTested } from './volume-test-steps.ts';

const volumeClass = { name: 'replicated', copies: 2, allowsRemoteAccess: true, image: 'linstor' };

/** A cluster whose pods finish immediately. The reader pod prints `read` applied to the written UID. */
async function cluster(read = (uid: string) => uid) {
  const objects = new Map<string, KubeObject>();
  const places: string[] = [];
  const client: Partial<KubeClient> = {
    async apply(object) {
      const { name } = object.metadata;
      const status = { phase: object.kind === 'Pod' ? 'Succeeded' : 'Bound' };
      if (object.kind === 'Pod')
        places.push(digText(object, 'spec', 'nodeSelector', 'kubernetes.io/hostname') ?? 'any');
      objects.set(name, { ...object, metadata: { ...object.metadata, uid: `uid of ${name}` }, status });
      return object;
    },
    get: async (_version, _kind, name) => objects.get(name),
    delete: async (_version, _kind, name) => void objects.delete(name),
    readLog: async () => read('uid of rackwright-volume-writer'),
  };
  const clock = new VirtualClock();
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock });
  const kube: UseKube = (use) => use(client as KubeClient);
  const run = async (nodes: readonly string[], more = {}) => {
    const plan = volumeTestSteps({ kube, pool: 'data', nodes, after: [], volumeClass: { ...volumeClass, ...more } });
    const [pause, stop] = [new AbortController().signal, new AbortController().signal];
    const emit = () => undefined;
    const { failed } = await runPlan({ plan, journal, clock, emit, pollEvery: seconds(2), pause, stop });
    return failed[0]?.fault.code ?? 'works';
  };
  return { run, journal, places, objects };
}

describe('volumeTestSteps', () => {
  it('writes on one node, reads on another, cleans up, and repeats only for new pools', async () => {
    const { run, journal, places, objects } = await cluster();
    expect(wasVolumeTested(journal, 'data', ['n1'])).toBe(false);
    expect([await run(['n1', 'n2', 'n3']), places, objects.size]).toEqual(['works', ['n1', 'n2'], 0]);
    expect([['n2'], ['n1', 'n4']].map((nodes) => wasVolumeTested(journal, 'data', nodes))).toEqual([true, false]);
  });

  it('lets Kubernetes place the pods of a node-local volume', async () => {
    const { run, places } = await cluster();
    expect([await run(['n1', 'n2'], { allowsRemoteAccess: false }), places]).toEqual(['works', ['any', 'any']]);
  });

  it('fails when another node reads different data', async () => {
    const { run, journal } = await cluster(() => 'an older state');
    expect(await run(['n1', 'n2'])).toBe('agent/volume-reads-other');
    expect(wasVolumeTested(journal, 'data', ['n1', 'n2'])).toBe(false);
  });
});
