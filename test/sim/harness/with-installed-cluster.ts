import { parse, stringify } from 'yaml';
import { type RackSize, resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import type { TestRack } from './start-test-rack.ts';
import { withTestRack } from './with-test-rack.ts';

interface RackText {
  machines: { name: string; address: string }[];
}

/**
 * Runs a test against an installed cluster with spare control planes (one by default) that are powered off.
 * `assignSpare` assigns the next spare to a rack file entry, powers it on, and returns its name in the simulated rack.
 */
export function withInstalledCluster(
  number: number,
  { spares = 1, ...size }: RackSize & { readonly spares?: number },
  body: (testRack: TestRack, assignSpare: (name: string) => Promise<string>) => Promise<void>,
): Promise<void> {
  const all = { ...size, controlPlanes: size.controlPlanes + spares };
  const stored = Array.from({ length: spares }, (_, at) => `cp-${size.controlPlanes + at + 1}`);
  let entries: RackText['machines'] = [];
  const changeFile = (text: string) => {
    entries = (parse(resizeRackFile(text, all)) as RackText).machines;
    return resizeRackFile(text, size);
  };
  return withTestRack(
    number,
    { speed: 60, isInstalled: true, change: (scenario) => resizeScenario(scenario, all), changeFile },
    async (testRack) => {
      await body(testRack, async (name) => {
        const taken = stored.shift() ?? 'none is left';
        const spare = entries.find((one) => one.name === taken);
        await testRack.changeFile((text) => {
          const file = parse(text) as RackText;
          file.machines = file.machines.map((one) =>
            one.name === name ? { ...spare, name, address: one.address } : one,
          );
          return stringify(file);
        });
        testRack.rack.machine(taken).powerOn();
        return taken;
      });
    },
  );
}

/** The member names of the newest etcd cluster. A learner has a `?` suffix. */
export function etcdMemberNames(testRack: TestRack): readonly string[] {
  const all = testRack.rack.statistics().etcdMembers;
  return all
    .filter(({ clusterId }) => clusterId === all.at(-1)?.clusterId)
    .map(({ hostname, isLearner }) => `${hostname}${isLearner ? '?' : ''}`)
    .toSorted();
}
