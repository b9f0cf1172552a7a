import { optionValue } from '../dhcp/option-table.ts';
import type { BootClass } from './boot-class.ts';

/** The boot file name in option 67, without the trailing NUL. */
export const bootFileOf = ({ options }: BootClass): string => optionValue(new Map(options), 'bootFileName') ?? '';

/** Formats bytes as hex, such as `060108ff`, with an optional separator. */
export const hexOf = (bytes: Uint8Array, separator = ''): string =>
  Array.from(bytes, (octet) => octet.toString(16).padStart(2, '0')).join(separator);

/** Formats an architecture type as the two octets of option 93: `0007`. */
export const architectureHex = (type: number): string => type.toString(16).padStart(4, '0');
