import { bootFiles } from '../decision/boot-file.ts';
import type { Architecture } from '../decision/client-architecture.ts';

/** Lists the distinct iPXE binaries in the boot-file table, optionally only those for an architecture or firmware. */
export function loaderNames(
  of: { readonly architectures?: readonly Architecture[]; readonly firmware?: 'bios' | 'uefi' } = {},
): readonly string[] {
  const { architectures, firmware } = of;
  const rows = bootFiles.filter(
    ({ kind, source, firmware: requested }) =>
      kind === 'network-loader' &&
      (architectures === undefined || (source !== undefined && architectures.includes(source))) &&
      (firmware === undefined || requested.startsWith(`${firmware}-`)),
  );
  return [...new Set(rows.map(({ name }) => name))];
}
