/**
 * Extracts the member ids from CORRUPT alarms in a member's errors, which include the alarms of all members. 0 means
 * that etcd cannot identify the member.
 */
export const corruptMembers = (errors: readonly string[]): readonly bigint[] => [
  ...new Set(
    errors.filter((error) => error.includes('CORRUPT')).map((error) => BigInt(/memberID:(\d+)/.exec(error)?.[1] ?? 0)),
  ),
];
