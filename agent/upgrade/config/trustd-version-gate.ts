import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { minorNumber } from '../talos/release/talos-version.ts';
import type { ConfigDeps } from './config-deps.ts';

const setting = 'trustdCheckExtKeyUsage';

const tooEarly = defineFault<{ name: string; old: readonly string[] }>('agent/control-planes-first', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, old }) => `${setting} on ${name} requires Talos v1.15 on all control planes: ${old.join(', ')}`,
  state: ({ name }) =>
    `${name} was not changed. It would be unable to renew its Talos API certificate and would become unreachable.`,
  remedy: () =>
    'Upgrade the control planes first (rackwright upgrade --only os), or remove the setting from the patch.',
});

/**
 * Requires Talos v1.15 on all control planes before a worker gets `trustdCheckExtKeyUsage`. Only the trustd of v1.15
 * passes that check, so the worker would become unreachable when its certificate expires, long after try mode has ended
 * (Talos v1.15 release notes).
 */
export const trustdVersionGate = (
  name: string,
  { spec, find }: Pick<ConfigDeps, 'spec' | 'find'>,
): Gate<{ readonly differences: readonly Difference[] }> => ({
  id: 'control-planes-first',
  title: "The control planes are new enough for the worker's machine config",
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
