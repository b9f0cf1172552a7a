import { type OptionName, optionTable } from './option-table.ts';

/** Option codes by name: those in the option table, plus pad and end. */
export const dhcpOption: Readonly<Record<OptionName | 'pad' | 'end', number>> = {
  ...(Object.fromEntries(Object.entries(optionTable).map(([name, { code }]) => [name, code])) as Record<
    OptionName,
    number
  >),
  pad: 0,
  end: 255,
};

/** Values of option 53 (RFC 2132 section 9.6). */
export const dhcpMessage = {
  discover: 1,
  offer: 2,
  request: 3,
  decline: 4,
  ack: 5,
  nak: 6,
  release: 7,
  inform: 8,
} as const;

/** Sub-options of option 82. */
export const relayOption = {
  /** The client's subnet, if it differs from that of the relay's address (RFC 3527). */
  linkSelection: 5,
  /** The server identifier to give the client, so that renewals also pass through the relay (RFC 5107). */
  serverIdentifierOverride: 11,
  /** The relay expects the reply at its source port (RFC 8357 section 5.1). */
  sourcePort: 19,
} as const;
