import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseRackFile } from '../../rack/file/parse-rack-file.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { readClusterFacts } from './read-cluster-facts.ts';

const { spec } = parseRackFile('rack.yaml', readFileSync('examples/three-nodes/rack.yaml', 'utf8'));

it('times out every query after 2.5 s, even one that ignores the abort signal', async () => {
  const clock = new VirtualClock();
  const never = () => new Promise<never>(() => undefined);
  const { machines, kubernetes } = await readClusterFacts({ spec, cluster: { talos: never, kube: never } }, clock);
  const silence = 'timed out after 2.5s';
  expect(clock.monotonic()).toBe(2500);
  expect(machines).toHaveLength(spec.machines.length);
  expect(machines.map(({ talos }) => talos)).toEqual(spec.machines.map(() => ({ silence })));
  expect(kubernetes).toEqual({ silence });
});
