import { readdir } from 'node:fs/promises';
import { inspect } from 'node:util';
import { expect, it } from 'vitest';
import { seconds } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { restoreSnapshot, takeSnapshot } from '../harness/install-snapshot.ts';
import { relocateSnapshot, renumber } from '../harness/relocate-snapshot.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { type TestRackOptions, withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };
const options: TestRackOptions = {
  speed: 60,
  change: (scenario) =>
    resizeScenario({ ...scenario, machines: scenario.machines.filter(({ name }) => name !== 'stranger') }, size),
  changeFile: (text) => resizeRackFile(text, size),
};

/** What tests and commands can see of a rack, without timestamps, boot IDs and counters that depend on timing. */
async function observe(testRack: TestRack, number: number): Promise<unknown> {
  const { machines, clusters } = testRack.rack.snapshot();
  const objects = clusters
    .flatMap(({ kubernetes }) => kubernetes?.objects ?? [])
    // A relocated snapshot has no shared copy of the journal, whose compressed records hold the old addresses.
    .filter(({ object }) => object.metadata.labels?.['rackwright.dev/state'] === undefined)
    .map(({ object: { metadata, ...object } }) => ({
      ...object,
      metadata: { ...metadata, resourceVersion: '', ...(object.kind === 'Lease' && { generation: 0 }) },
    }));
  const state = {
    files: (await readdir(testRack.folder, { recursive: true })).toSorted(),
    records: (await testRack.journal()).map(({ record }) => [record.type, record.step]),
    statistics: testRack.rack.statistics(),
    machines,
    etcd: clusters.map(({ etcd }) => etcd),
    objects,
    diff: await testRack.run(['diff', 'rack.yaml', '-o', 'json'], { isPlain: true }),
    status: (await testRack.run(['status', 'rack.yaml'], { isPlain: true })).exitCode,
  };
  const text = inspect(state, {
    depth: null,
    sorted: true,
    compact: false,
    maxArrayLength: null,
    maxStringLength: null,
  });
  return renumber(text, number, 0)
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replaceAll(/bootID: '.*'/g, 'bootID');
}

it('a snapshot that is restored on another rack equals the result of up', () =>
  withTestRack(107, options, async (original) => {
    expectExit(await original.up(), 0);
    const taken = await takeSnapshot(original, 107);
    const snapshot = relocateSnapshot(taken, 108);
    // Moving it back gives the digests and hashes that `up` wrote.
    expect(relocateSnapshot(snapshot, 107).files).toEqual(taken.files);
    await original.clock.sleep(seconds(20));
    const expected = await observe(original, 107);

    await withTestRack(108, { ...options, isPoweredOff: true }, async (restored) => {
      await restoreSnapshot(restored, snapshot);
      expect(await observe(restored, 108)).toEqual(expected);
      const again = await restored.up();
      expectExit(again, 0);
      expect(again.events.filter(({ type }) => type === 'step.started')).toEqual([]);
    });
  }));
