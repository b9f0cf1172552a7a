import type { CaRotation } from '../../rack/memory/sealed/ca-rotation.ts';
import type { Trust } from '../../talos/index.ts';

export type Side = 'from' | 'to';

/** What all machines go through, one after another, before the first of them goes on. */
export interface RotationPhase {
  readonly id: string;
  readonly says: string;
  /** Whom a machine is to trust; `undefined` when it is there, or beyond. Authorities of others stay. */
  readonly change: (trust: Trust, rotation: CaRotation) => Trust | undefined;
  /** Seen from outside: a client of the new authority gets in that believes only servers of these. */
  readonly servedBy: readonly Side[];
  /** A client of the old one does not. */
  readonly refusesOld?: true;
}

const isSame = (one: string) => (other: string) => one.replaceAll(/\s/g, '') === other.replaceAll(/\s/g, '');
const without = (all: readonly string[], pem: string) => all.filter((one) => !isSame(pem)(one));

/** In this order any two machines understand each other at every moment (as in Talos, pkg/rotate/pki). */
export const rotationPhases = {
  accept: {
    id: 'accept-ca',
    says: 'accepts the new authority, too',
    change: ({ issuing, accepted }, { to }) =>
      [issuing.crt, ...accepted].some(isSame(to.crt)) ? undefined : { issuing, accepted: [...accepted, to.crt] },
    servedBy: ['from', 'to'],
  },
  issue: {
    id: 'issue-ca',
    says: 'has its certificates from the new authority',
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
    says: 'refuses the old authority',
    change: ({ issuing, accepted }, { from }) =>
      accepted.some(isSame(from.crt)) ? { issuing, accepted: without(accepted, from.crt) } : undefined,
    servedBy: ['to'],
    refusesOld: true,
  },
} as const satisfies Record<string, RotationPhase>;
