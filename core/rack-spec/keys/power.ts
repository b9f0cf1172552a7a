import { z } from 'zod';
import { ipv4, port } from './scalars.ts';

/** The BMC of a machine. Its credentials are never in the rack file; see rack/power. */
export const bmcSettings = z.strictObject({
  address: ipv4.describe('IP address of the BMC.'),
  through: z.enum(['redfish', 'ipmi']).default('redfish').describe('Protocol of the BMC.'),
  port: port.optional().describe('Defaults to 443 for Redfish and 623 for IPMI.'),
  certificate: z
    .string()
    .regex(/^([0-9A-Fa-f]{2}:){31}[0-9A-Fa-f]{2}$/, {
      error: 'must be a SHA-256 fingerprint as printed by openssl: 32 pairs of hex digits separated by colons',
    })
    .transform((text) => text.toUpperCase())
    .optional()
    .describe(
      'Fingerprint of the BMC TLS certificate. Required before a password is sent to a BMC whose certificate the system does not trust.',
    ),
});

export const powerSwitch = z
  .strictObject({
    program: z
      .string()
      .min(1)
      .optional()
      .describe(
        'Custom program, relative to the rack file. Called as PROGRAM status|on|off|identify|network-boot MACHINE.',
      ),
    wakeOnLan: z
      .literal(true)
      .optional()
      .describe('Send a Wake-on-LAN packet to its mac. This can only power the machine on.'),
  })
  .refine(({ program, wakeOnLan }) => (program === undefined) !== (wakeOnLan === undefined), {
    error: 'must have either program or wakeOnLan',
  });

export type BmcSettings = z.output<typeof bmcSettings>;
