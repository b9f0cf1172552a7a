/** Stable ids of the `doctor boot` checks. docs/doctor.md has a row for each. */
export const findingIds = [
  'boot/dhcp-server',
  'boot/option-60-alone',
  'boot/second-proxy',
  'boot/foreign-boot-file',
  'boot/stale-boot-file',
  'boot/no-server-identifier',
  'boot/interface',
  'boot/wireless',
  'boot/default-route',
  'boot/port-dhcp',
  'boot/port-proxydhcp',
  'boot/port-tftp',
  'boot/port-http',
  'boot/firewall',
  'boot/uki-amd64',
  'boot/uki-arm64',
  'boot/ipxe',
  'boot/cache',
  'boot/factory',
  'boot/disk-space',
  'boot/clock',
] as const;

export type FindingId = (typeof findingIds)[number];

/** The result of one check. `unknown` means that it could not be evaluated, and never counts as a pass. */
export interface Finding {
  readonly id: FindingId;
  readonly verdict: 'pass' | 'warn' | 'fail' | 'unknown';
  /** One sentence that describes the observation. */
  readonly says: string;
  /** Absent if no action is needed. */
  readonly remedy?: string;
}
