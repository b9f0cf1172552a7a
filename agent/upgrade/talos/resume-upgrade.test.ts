import { expect, it } from 'vitest';
import { UpgradableRack } from '../../../test/fakes/cluster/upgradable-rack.ts';

const names = ['cp-1', 'cp-2', 'cp-3', 'node-1'];

async function start(from: string, isGrub: boolean): Promise<UpgradableRack> {
  const lab = await UpgradableRack.start(from, { controlPlanes: 3, workers: 1 });
  for (const name of names) lab.talos(name).isGrub = isGrub;
  return lab.wants('v1.13.9');
}

it.each([
  { from: 'v1.13.8', isGrub: false },
  { from: 'v1.13.8', isGrub: true },
  { from: 'v1.12.7', isGrub: false },
])('resumes an upgrade from $from (GRUB: $isGrub) after a crash at every journal record', async ({ from, isGrub }) => {
  let crashes = 0;
  for (; ; crashes++) {
    const lab = await start(from, isGrub);
    if (!(await lab.crashAfter(crashes + 1, () => lab.upgrade()))) break;
    const last = lab.rack.journal.entries.at(-1)?.record;
    let outcome = await lab.upgrade();
    // With GRUB, nothing shows whether the installer ran after this record. A reboot does, and then it is written.
    if (last?.type === 'step.started' && last.memory?.['image'] === 'unknown') {
      const retry = () => lab.upgrade({ retry: [last.step] });
      expect([outcome, await retry()]).toEqual(['agent/install-outcome-unknown', 'agent/fell-back']);
      outcome = await retry();
    }
    expect({
      last,
      outcome: outcome === 'shown' ? 'done' : outcome,
      written: names.map((name) => [lab.talos(name).version, ...lab.talos(name).boot.written]),
      unsafe: lab.shutdowns.filter(({ isSafe }) => !isSafe),
      annotations: lab.rack.kubernetes.nodes().flatMap(({ metadata }) => Object.keys(metadata.annotations ?? {})),
      cordoned: lab.cordoned(),
    }).toEqual({
      last,
      outcome: 'done',
      written: names.map(() => ['v1.13.9', 'v1.13.9']),
      unsafe: [],
      annotations: [],
      cordoned: [],
    });
  }
  // Each machine has a pre-pull, cordon, drain, upgrade and uncordon step, with a record before and after each.
  expect(crashes).toBeGreaterThan(names.length * 10);
});
