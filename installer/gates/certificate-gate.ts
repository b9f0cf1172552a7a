import { defineFault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { type Gate, pass, stop } from '../../core/plan/gate.ts';
import type { PlannedFacts } from './planned-facts.ts';

const fingerprintChanged = defineFault<{ name: string; shown: string | undefined; now: string }>(
  'installer/fingerprint-changed',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, shown, now }) =>
      `${name} presented ${shown === undefined ? 'no certificate' : `the certificate ${shown}`} when the plan was made, and now presents ${now}`,
    state: ({ name }) => `The machine config, which contains the cluster secrets, was not sent to ${name}.`,
    remedy: ({ name }) =>
      `Talos generates a new certificate on each reboot, address change and clock change. Compare it with the one on the console of ${name}, then run the same command again: the new plan shows it.`,
  },
);

/**
 * Requires the machine to present the certificate shown in the plan, because its config contains the cluster secrets.
 */
export const certificateGate = (name: string, { certificates }: PlannedFacts): Gate<TalosObservation> => ({
  id: 'certificate',
  title: 'The machine presents the certificate shown in this plan',
  check: async ({ fingerprint: now = 'none' }) => {
    const shown = certificates.get(name);
    return now === shown ? pass : stop(fingerprintChanged({ name, shown, now }));
  },
});
