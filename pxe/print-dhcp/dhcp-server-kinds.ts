/** The DHCP servers that a configuration can be generated for. */
export const dhcpServerKinds = ['isc', 'kea', 'dnsmasq', 'windows', 'routeros'] as const;
export type DhcpServerKind = (typeof dhcpServerKinds)[number];
