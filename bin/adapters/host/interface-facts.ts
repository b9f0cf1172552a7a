import { existsSync, readFileSync } from 'node:fs';

/** Returns the interfaces with an IPv4 default route, given the text of /proc/net/route (proc_net(5)). */
export function parseDefaultRoutes(text: string): ReadonlySet<string> {
  const names = text
    .split('\n')
    .slice(1)
    .map((line) => line.trim().split(/\s+/))
    .filter((fields) => fields[1] === '00000000' && fields[7] === '00000000' && isUp(fields[3]))
    .map(([name = '']) => name);
  return new Set(names);
}

/** RTF_UP of <linux/route.h>. */
const isUp = (flags = '0') => (Number.parseInt(flags, 16) & 1) === 1;

/** Reads an interface's MTU and whether it is wireless from sysfs. Other systems than Linux report neither. */
export function readInterfaceFacts(name: string): { readonly mtuBytes?: number; readonly isWireless: boolean } {
  const folder = `/sys/class/net/${name}`;
  const mtuBytes = Number(textOf(`${folder}/mtu`));
  const isWireless = existsSync(`${folder}/wireless`) || existsSync(`${folder}/phy80211`);
  return { isWireless, ...(mtuBytes > 0 ? { mtuBytes } : {}) };
}

/** Returns the names of all interfaces, given the text of /proc/net/dev. */
export const parseInterfaceNames = (text: string): readonly string[] =>
  [...text.matchAll(/^ *([^\s:]+):/gm)].map(([, name = '']) => name);

export const readInterfaceNames = (): readonly string[] => parseInterfaceNames(textOf('/proc/self/net/dev'));

/** Reading `carrier` fails for an interface that is down. */
export const hasCarrier = (name: string): boolean => textOf(`/sys/class/net/${name}/carrier`).trim() === '1';

export const readDefaultRoutes = (): ReadonlySet<string> => parseDefaultRoutes(textOf('/proc/self/net/route'));

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
