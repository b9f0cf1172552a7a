/** The ids that the alarm CORRUPT names in the errors of a member, which tells the alarms of all. 0: etcd cannot tell who it is. */
export const corruptMembers = (errors: readonly string[]): readonly bigint[] => [
  ...new Set(
    errors.filter((error) => error.includes('CORRUPT')).map((error) => BigInt(/memberID:(\d+)/.exec(error)?.[1] ?? 0)),
  ),
];
