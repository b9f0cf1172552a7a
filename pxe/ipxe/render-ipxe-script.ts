/**
 * Renders the iPXE script that boots Talos. The `initrd=` argument lets the kernel's EFI stub find the initrd among
 * iPXE's files; on BIOS, iPXE passes the initrd directly and the argument is harmless. iPXE expands `${…}` itself.
 */
export function renderIpxeScript(from: {
  /** Without a trailing slash. */
  readonly httpOrigin: string;
  readonly linux: string;
  readonly initrd: string;
  readonly commandLine: string;
}): string {
  const commandLine = from.commandLine.replaceAll(/\s+/g, ' ').trim();
  return [
    '#!ipxe',
    `kernel ${from.httpOrigin}/${from.linux} initrd=${from.initrd} ${commandLine}`.trimEnd(),
    `initrd ${from.httpOrigin}/${from.initrd}`,
    'boot',
    '',
  ].join('\n');
}
