import type { CaRotation } from '../../rack/memory/secrets/ca-rotation.ts';
import type { CaTrust } from '../../talos/index.ts';

export type Side = 'from' | 'to';

/** One phase of a CA rotation. Every machine completes it, one at a time, before the next phase starts. */
export interface RotationPhase {
  readonly id: string;
  readonly title: string;
  /**
   * Returns the CAs that a machine should trust, or `undefined` if it has reached or passed this phase. Unrelated CAs
   * are kept.
   */
  readonly change: (trust: CaTrust, rotation: CaRotation) => CaTrust | undefined;
  /** For verification: a client of the new CA can connect while trusting only these CAs for the server certificate. */
  readonly servedBy: readonly Side[];
  /** For verification: a client of the old CA is rejected. */
  readonly refusesOld?: true;
}

const isSame = (one: string) => (other: string) => one.replaceAll(/\s/g, '') === other.replaceAll(/\s/g, '');
const without = (all: readonly string[], pem: string) => all.filter((one) => !isSame(pem)(one));

/** In this order, any two machines trust each other at every moment (as in Talos, pkg/rotate/pki). */
export const rotationPhases = {
  accept: {
    id: 'accept-ca',
    title: 'Trust the new CA',
    change: ({ issuing, accepted }, { to }) =>
      [issuing.crt, ...accepted].some(isSame(to.crt)) ? undefined : { issuing, accepted: [...accepted, to.crt] },
    servedBy: ['from', 'to'],
  },
  issue: {
    id: 'issue-ca',
    title: 'Issue certificates from the new CA',
    change: ({ issuing, accepted }, { to }) =>
      isSame(to.crt)(issuing.crt)
        ? undefined
        : {
            issuing: { crt: to.crt, key: issuing.key === '' ? '' : to.key },
            accepted: [...without(accepted, to.crt), issuing.crt],
          },
    servedBy: ['to'],
  },
  retire: {
    id: 'retire-ca',
    title: 'Stop trusting the old CA',
    change: ({ issuing, accepted }, { from }) =>
      accepted.some(isSame(from.crt)) ? { issuing, accepted: without(accepted, from.crt) } : undefined,
    servedBy: ['to'],
    refusesOld: true,
  },
} as const satisfies Record<string, RotationPhase>;
