/** A snapshot of the systemd-boot menu on a serial console. */
export interface BootMenu {
  /** The text of each screen row. */
  readonly rows: ReadonlyMap<number, string>;
  /** The row that Enter would boot. */
  readonly selected: number;
}

const csi = '\u001b[';

/**
 * Parses the output since the last screen clear. Returns `undefined` until a menu shows its countdown. systemd-boot
 * draws each entry in one piece, padded with spaces, and the selected one on light gray (ECMA-48 CUP, ED and SGR, as
 * EDK2's terminal driver writes them).
 */
export function parseBootMenu(text: string): BootMenu | undefined {
  const drawn = text.slice(Math.max(0, text.lastIndexOf(`${csi}2J`)));
  if (!/Boot in \d+/.test(drawn)) return undefined;
  const rows = new Map<number, string>();
  let [row, isLight] = [0, false];
  let selected: number | undefined;
  for (const piece of drawn.split(csi)) {
    const [, numbers = '', command, words = ''] = /^([\d;]*)([A-Za-z])(.*)$/s.exec(piece) ?? [];
    const codes = numbers.split(';').map(Number);
    if (command === 'H') row = codes[0] ?? 0;
    const background = codes.findLast((code) => code === 0 || (code >= 40 && code <= 49));
    if (command === 'm' && background !== undefined) isLight = background === 47;
    // Text without padding is an incomplete title.
    if (!/^ {2,}\S.* {2}$/.test(words)) continue;
    rows.set(row, words.trim());
    if (isLight) selected = row;
  }
  return selected === undefined ? undefined : { rows, selected };
}
