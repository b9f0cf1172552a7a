import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { minorNumber } from '../talos/release/talos-age.ts';
import type { SettingsDeps } from './settings-site.ts';

const setting = 'trustdCheckExtKeyUsage';

const tooEarly = defineFault<{ name: string; old: readonly string[] }>('agent/control-planes-first', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, old }) =>
    `${name} may have ${setting} only when all control planes run Talos v1.15: ${old.join(', ')}`,
  state: ({ name }) =>
    `${name} was not changed. It could not renew the certificate of its API, and would answer nobody.`,
  remedy: () => 'Bring the control planes first (rackwright upgrade --only os), or take the setting out of the patch.',
});

/** A worker that insists on what only the trustd of v1.15 shows is lost when its certificate ends, long after any trial (release notes of v1.15). */
export const workerSettingGate = (
  name: string,
  { spec, find }: Pick<SettingsDeps, 'spec' | 'find'>,
): Gate<{ readonly differences: readonly Difference[] }> => ({
  id: 'control-planes-first',
  title: 'The control planes are new enough for the settings of a worker',
  isFinal: true,
  async check({ differences }, signal) {
    if (!differences.some(({ what, wanted }) => what.endsWith(`.${setting}`) && wanted === 'true')) return pass;
    const old: string[] = [];
    for (const entry of spec.machines.filter(({ role }) => role === 'controlplane')) {
      const { version } = await find(entry, signal);
      if (minorNumber(version) < 15) old.push(`${entry.name} runs ${version}`);
    }
    return old.length === 0 ? pass : stop(tooEarly({ name, old }));
  },
});
