import { z } from 'zod';
import { isFingerprint } from '../../values/fingerprint.ts';
import { parseIpv4, parseIpv4Subnet } from '../../values/ipv4.ts';
import { parseMac } from '../../values/mac-address.ts';

/** Schemas for scalar values of the rack file, each with an error message that says what is allowed. */

export const ipv4 = z
  .string()
  .refine((text) => parseIpv4(text) !== undefined, { error: 'must be an IPv4 address such as 10.0.0.11' });

export const subnet = z
  .string()
  .refine((text) => parseIpv4Subnet(text) !== undefined, { error: 'must be an IPv4 subnet such as 10.0.0.0/24' });

/** An address with its prefix length. */
export const interfaceAddress = z.string().refine((text) => parseIpv4Subnet(text) !== undefined, {
  error: 'must be an IPv4 address with its prefix length, such as 10.30.0.11/24',
});

export const ipv6 = z.ipv6({ error: 'must be an IPv6 address such as 2001:db8::1' });

export const ipv6Prefix = z.cidrv6({ error: 'must be an IPv6 address with a prefix length, such as 2001:db8::11/64' });

export const ipAddress = z.string().refine((text) => parseIpv4(text) !== undefined || ipv6.safeParse(text).success, {
  error: 'must be an IP address such as 10.0.0.1 or 2001:db8::53',
});

export const dnsName = z
  .string()
  .regex(/^(?=.{1,189}$)[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*$/, {
    error: 'must be a DNS name in lower case, such as lab.example.com',
  });

/** An inclusive range from the first to the last address. */
export const addressRange = z.string().refine((text) => parseAddressRange(text) !== undefined, {
  error: 'must be an ascending range of IPv4 addresses such as 10.0.0.50-10.0.0.69',
});

export const mac = z
  .string()
  .transform((text) => parseMac(text) ?? text)
  .refine((text) => parseMac(text) !== undefined, { error: 'must be a MAC address such as 52:54:00:12:34:56' })
  .transform((text) => text as NonNullable<ReturnType<typeof parseMac>>);

export const uuid = z
  .string()
  .toLowerCase()
  .regex(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, { error: 'must be an SMBIOS UUID such as 4c4c4544-…' });

/** As in `TalosObservation`. */
export const fingerprint = z.string().refine(isFingerprint, {
  error: "must be the fingerprint shown on the machine's console: 44 characters, ending in =",
});

export const dnsLabel = z.string().regex(/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/, {
  error: 'must be a DNS label: a-z, 0-9 and -, at most 63 characters',
});

export const imageReference = z.string().regex(/^[a-z0-9][\w.:/-]*(:[\w.-]+|@sha256:[0-9a-f]{64})$/, {
  error: 'must be an image with its tag or digest, such as registry.lab/rackwright/node-agent:0.1.0',
});

export const port = z.int().min(1).max(65535);

/** Kernel interface names have at most 15 characters. */
export const linkName = z.string().regex(/^[A-Za-z0-9_.-]{1,15}$/, {
  error: 'must be a network interface name: letters, digits and _ . -, at most 15 characters',
});

/** Parses an address range into numbers. Returns `undefined` if it is invalid or implausibly large. */
export function parseAddressRange(text: string): { readonly first: number; readonly last: number } | undefined {
  const [from = '', to = '', ...rest] = text.split('-').map((part) => part.trim());
  const [first, last] = [parseIpv4(from), parseIpv4(to)];
  if (first === undefined || last === undefined || rest.length > 0) return undefined;
  return last < first || last - first >= maxRangeSize ? undefined : { first, last };
}

const maxRangeSize = 65_536;
