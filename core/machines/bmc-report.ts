import { z } from 'zod';

const health = z.enum(['OK', 'Warning', 'Critical']);

/** What a BMC reports about its machine. A value that it does not report is absent. */
export const bmcReport = z.strictObject({
  biosVersion: z.string().optional(),
  firmwareVersion: z.string().optional(),
  /** The worst health of the system and of all components. */
  health: health.optional(),
  /** The components that are not OK. */
  problems: z.array(z.strictObject({ component: z.string(), health })),
  /** Why parts of the BMC's data could not be read. The health does not cover them. */
  unread: z.array(z.string()),
});

export type BmcReport = z.output<typeof bmcReport>;
export type Health = z.output<typeof health>;

/** Summarises components, leaving out those without a known health. Never reports OK from a partial reading. */
export function summariseHealth(
  components: readonly { readonly component: string; readonly health: unknown }[],
  unread: readonly string[],
): Pick<BmcReport, 'health' | 'problems' | 'unread'> {
  const known = components.filter((one): one is BmcReport['problems'][number] => health.safeParse(one.health).success);
  const problems = known.filter((one) => one.health !== 'OK');
  const worst = health.options.findLast((level) => known.some((one) => one.health === level));
  const isKnown = worst !== undefined && (worst !== 'OK' || unread.length === 0);
  return { ...(isKnown && { health: worst }), problems, unread: [...unread] };
}
