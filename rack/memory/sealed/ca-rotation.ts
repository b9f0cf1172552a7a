import { defineFault } from '../../../core/fault.ts';
import type { RotatedAuthority, TalosSecrets } from '../../../talos/index.ts';

/** One certificate authority on its way to another. It is sealed beside the keys for as long as a machine may trust both. */
export interface CaRotation {
  readonly authority: RotatedAuthority;
  readonly from: TalosSecrets['osCa'];
  readonly to: TalosSecrets['osCa'];
}

/** As they are typed. */
export const authorityWords = { osCa: 'talos', kubernetesCa: 'kubernetes' } as const;

export const rotationUnfinished = defineFault<Pick<CaRotation, 'authority'>>('rack/rotation-unfinished', {
  kind: 'operator',
  exitCode: 3,
  title: ({ authority }) => `The rotation of the ${authorityWords[authority]} CA is not finished`,
  state: () => 'Nothing was changed: what is made now would know one of its two authorities only.',
  remedy: ({ authority }) => `rackwright secrets rotate ${authorityWords[authority]} brings it to its end.`,
});

/** For whatever makes a whole config, or hands out the authorities. Fault `rack/rotation-unfinished`. */
export async function ensureNoRotation(secrets: { rotation(): Promise<CaRotation | undefined> }): Promise<void> {
  const rotation = await secrets.rotation();
  if (rotation !== undefined) throw rotationUnfinished({ authority: rotation.authority });
}

/** Secrets to make clients of, and for nothing else: they sign as before, and their clients believe servers of both authorities. */
export function trustingBoth(secrets: TalosSecrets, rotation: CaRotation | undefined): TalosSecrets {
  if (rotation === undefined) return secrets;
  const { authority, from, to } = rotation;
  const { crt, key } = secrets[authority];
  return { ...secrets, [authority]: { key, crt: [...new Set([crt, from.crt, to.crt])].join('\n') } };
}
