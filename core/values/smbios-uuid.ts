/**
 * Vendor default UUIDs, which identify no machine, in SMBIOS 2.6 byte order. They are firmware placeholders, plus one
 * that was hard-coded for a whole product (SolidRun's LX2160A until 2021).
 */
const defaultUuids: ReadonlySet<string> = new Set([
  '03000200-0400-0500-0006-000700080009',
  '00020003-0004-0005-0006-000700080009',
  '00010203-0405-0607-0809-0a0b0c0d0e0f',
  '01020304-0506-0708-090a-0b0c0d0e0f10',
  '12345678-1234-5678-90ab-cddeefaabbcc',
  '12345678-1234-5678-1234-567812345678',
  '01234567-89ab-cdef-0123-456789abcdef',
  '8a95d198-7f46-11e5-bf8b-08002704d48e',
]);

/** One octet repeated sixteen times: not present (00), not set (ff), or a factory filler. */
const oneOctet = /^(..)\1{15}$/;

/** Whether a UUID can identify a machine: well-formed, not blank, and not a vendor default in either byte order. */
export function isIdentifyingUuid(uuid: string): boolean {
  if (!/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(uuid)) return false;
  if (oneOctet.test(uuid.replaceAll('-', ''))) return false;
  return !defaultUuids.has(uuid) && !defaultUuids.has(swapUuid(uuid));
}

/**
 * Normalizes the byte order of the first three UUID fields. Boards with SMBIOS before 2.6 and some network firmware
 * (DHCP option 97) use the opposite order from Talos.
 */
export function canonicalUuid(uuid: string): string {
  const swapped = swapUuid(uuid);
  return swapped < uuid ? swapped : uuid;
}

/** Whether two UUIDs are equal in either byte order. */
export const isSameUuid = (one: string, other: string): boolean => one === other || one === swapUuid(other);

function swapUuid(uuid: string): string {
  const [first = '', second = '', third = '', ...rest] = uuid.split('-');
  return [reverseOctets(first), reverseOctets(second), reverseOctets(third), ...rest].join('-');
}

function reverseOctets(hex: string): string {
  let reversed = '';
  for (let at = 0; at + 2 <= hex.length; at += 2) reversed = hex.slice(at, at + 2) + reversed;
  return reversed;
}
