import { defineFault } from '../../../core/fault.ts';
import type { RotatableCa, TalosSecrets } from '../../../talos/index.ts';
import { readCertificate } from '../../../talos/keys/secrets/check-secrets.ts';

/**
 * A CA rotation in progress. It is stored encrypted next to the secrets for as long as a machine may trust both CAs.
 */
export interface CaRotation {
  readonly authority: RotatableCa;
  readonly from: TalosSecrets['osCa'];
  readonly to: TalosSecrets['osCa'];
}

/** The CA names on the command line. */
export const caNames = { osCa: 'talos', kubernetesCa: 'kubernetes' } as const;

export const rotationUnfinished = defineFault<Pick<CaRotation, 'authority'>>('rack/rotation-unfinished', {
  kind: 'operator',
  exitCode: 3,
  title: ({ authority }) => `The rotation of the ${caNames[authority]} CA is not finished`,
  state: () => 'Nothing was changed: anything generated now would trust only one of the two CAs.',
  remedy: ({ authority }) => `Finish it with rackwright secrets rotate ${caNames[authority]}.`,
});

/** Call before generating a full machine config or exporting the CAs. Fault: `rack/rotation-unfinished`. */
export async function ensureNoRotation(secrets: { rotation(): Promise<CaRotation | undefined> }): Promise<void> {
  const rotation = await secrets.rotation();
  if (rotation !== undefined) throw rotationUnfinished({ authority: rotation.authority });
}

/** Returns secrets for building clients only: they sign with the same CA, and the clients trust servers of both CAs. */
export function trustingBoth(secrets: TalosSecrets, rotation: CaRotation | undefined): TalosSecrets {
  if (rotation === undefined) return secrets;
  const { authority, from, to } = rotation;
  const { crt, key } = secrets[authority];
  return { ...secrets, [authority]: { key, crt: [...new Set([crt, from.crt, to.crt])].join('\n') } };
}

/** Whether `one` has a CA from a later rotation than `other`. */
export function hasNewerCa(one: TalosSecrets, other: TalosSecrets): boolean {
  const issuedAt = ({ crt }: TalosSecrets['osCa']) => readCertificate(crt)?.validFromDate.getTime() ?? 0;
  return (Object.keys(caNames) as RotatableCa[]).some((name) => issuedAt(one[name]) > issuedAt(other[name]));
}
