import type { BootMenu } from './parse-boot-menu.ts';

/** The installed Talos version to boot. */
export interface BootMenuTarget {
  readonly version: string;
  /** Its boot entry, such as `Talos-v1.13.9.efi`. The menu shows it when two entries have the same version. */
  readonly entry: string | undefined;
}

/** Keys from systemd-boot(7). Letters are used because an arrow key is three bytes, and a serial line may drop one. */
export const menuKeys = { up: 'k', down: 'j', boot: '\r' } as const;

/**
 * Returns the next key to press to boot the target, or `undefined` unless exactly one entry matches. A title with any
 * extra text never matches, and Enter is pressed only once the menu shows the entry as selected: the neighboring entry
 * may reset the machine.
 */
export function decideMenuKey(
  { rows, selected }: BootMenu,
  { version, entry = '' }: BootMenuTarget,
): string | undefined {
  const known = [version, entry, 'main'].map((word) => `(${word.toLowerCase()})`);
  const [wanted, ...others] = [...rows].filter(([, title]) => {
    const [name, first, ...more] = title.toLowerCase().split(' ');
    return name === 'talos' && first === known[0] && more.every((word) => known.includes(word));
  });
  if (wanted === undefined || others.length > 0) return undefined;
  const [row] = wanted;
  if (row === selected) return menuKeys.boot;
  return row > selected ? menuKeys.down : menuKeys.up;
}
