import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { type SettleUpgrade, settleUpgrade } from '../../disruption/wait-healthy.ts';
import { backUpFirst } from '../../etcd/backup/back-up-first.ts';
import type { UpgradePace } from '../rollout/upgrade-pace.ts';
import { waitForWindow } from '../rollout/wait-for-window.ts';
import { wayOf } from './machine-way.ts';
import { fetchInstaller } from './steps/fetch-installer.ts';
import type { UpgradeSite } from './upgrade-site.ts';

/**
 * Machines to the system of the rack file, one wave after another: all have the installer first, and etcd is backed up; then for each
 * machine, nobody is sent to it, its pods leave, its system is replaced and booted, it is healthy again, and pods may come back.
 */
export function upgradePlan(waves: readonly (readonly MachineSpec[])[], site: UpgradeSite): Plan {
  if (waves.length === 0) return [];
  const { claim, backup, soak } = site;
  const steps: Step[] = [claim.step, ...stagePlan(waves.flat(), site, [claim.step.id])];
  let before = idsOf(steps.slice(1));
  for (const [at, wave] of waves.entries()) {
    const opened = wave.flatMap((entry) => windowFor(entry, site, before));
    if (opened.length > 0) before = idsOf(opened);
    steps.push(...opened);
    if (at === 0) {
      const saved = backUpFirst({ ...backup, after: before });
      steps.push(saved);
      before = [saved.id];
    }
    const beside = wave.map(({ name }) => name);
    const ways = wave.map((entry) => wayOf(entry, site, { after: before, beside }));
    steps.push(...ways.flat());
    before = idsOf(ways.flatMap((way) => way.slice(-1)));
    if (soak === 0 || at === waves.length - 1) continue;
    const soaked = wave.flatMap((entry) => soakFor(entry, site, before));
    steps.push(...soaked);
    before = idsOf(soaked);
  }
  return steps;
}

/** Every machine has the installer, and none is touched otherwise. */
export const stagePlan = (
  machines: readonly MachineSpec[],
  site: Pick<UpgradeSite, 'find' | 'cluster' | 'target'>,
  after: readonly string[] = [],
): Plan => machines.map((entry) => fetchInstaller(entry, { ...site, talos: site.cluster.talos, after }));

const idsOf = (steps: readonly Step[]) => steps.map(({ id }) => id);

/** No machine is begun outside of the operator's window, if there is one. */
export const windowFor = (
  { name }: MachineSpec,
  { window, clock, isBegun }: Pick<UpgradeSite, 'window' | 'clock' | 'isBegun'>,
  after: readonly string[],
): readonly Step[] =>
  window === undefined ? [] : [waitForWindow({ name, after, window, clock, isBegun: () => isBegun(name) })];

/** A machine has to stay well for as long as the operator wants, if he does. */
export const soakFor = (
  entry: MachineSpec,
  site: Omit<SettleUpgrade, 'entry' | 'after'> & Pick<UpgradePace, 'soak'>,
  after: readonly string[],
): readonly Step[] =>
  site.soak === 0
    ? []
    : [
        {
          ...settleUpgrade({ ...site, entry, after, steadyFor: site.soak }),
          id: `soak/${entry.name}`,
          title: `${entry.name} stays well for ${site.soak / minutes(1)} minutes`,
        },
      ];
