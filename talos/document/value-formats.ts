import { isIP } from 'node:net';
import { parse } from '@marcbachmann/cel-js';
import type { ScalarShape } from './field-shape.ts';

export const isAddress = (text: string): boolean => isIP(text) !== 0;

export function isPrefix(text: string): boolean {
  const [, address = '', length] = /^([^/%]+)\/(0|[1-9]\d{0,2})$/.exec(text) ?? [];
  return isAddress(address) && Number(length) <= (isIP(address) === 4 ? 32 : 128);
}

const isPort = (text: string): boolean => /^\d+$/.test(text) && Number(text) <= 65_535;

function isAddressWithPort(text: string): boolean {
  const [, v6, v4, port = ''] = /^(?:\[(.+)\]|([^:]+)):(\d+)$/.exec(text) ?? [];
  return (isIP(v6 ?? '') === 6 || isIP(v4 ?? '') === 4) && isPort(port);
}

/** Parses a size such as `10GiB` or `1.5 TB` into bytes. */
export function parseByteSize(text: string): number | undefined {
  const [, number, unit = '', binary] = /^-?([\d,]*\.?\d+)\s*(?:([kmgtpe])(i)?)?b?$/i.exec(text) ?? [];
  if (number === undefined) return undefined;
  const power = unit === '' ? 0 : 'kmgtpe'.indexOf(unit.toLowerCase()) + 1;
  return Number(number.replaceAll(',', '')) * (binary === undefined ? 1000 : 1024) ** power;
}

type Format = readonly [isValid: (text: string) => boolean, must: string];

const byteSize: Format = [(text) => parseByteSize(text) !== undefined, 'must be a size, such as 10GiB'];

/** Go types that decode from text, by name. */
const formats: Readonly<Record<string, Format>> = {
  Addr: [isAddress, 'must be an IP address'],
  Prefix: [isPrefix, 'must be an IP address with a prefix length, such as 10.0.0.0/24'],
  AddrPort: [isAddressWithPort, 'must be an IP address and a port'],
  ByteSize: byteSize,
  DiskSize: byteSize,
  Size: [(text) => /^-?\d+%$/.test(text) || byteSize[0](text), 'must be a size or a share, such as 10GiB or 50%'],
  PortRange: [
    (text) => text.split('-', 3).length < 3 && text.split('-').every((one) => isPort(one.trim())),
    'must be a port or a range of ports',
  ],
};

const routingTable = /^(unspec|default|main|local|[1-9]\d?|1\d\d|2[0-4]\d|25[0-2])$/i;

/** The values of enumerations, by key. Talos ignores their case. */
const enumerations: Readonly<Record<string, string>> = {
  adLACPActive: 'on off',
  adSelect: 'stable bandwidth count',
  action: 'unspec unicast blackhole unreachable prohibit',
  arpAllTargets: 'any all',
  arpValidate: 'none active backup all filter filter-active filter-backup',
  bondMode: 'balance-rr active-backup balance-xor broadcast 802.3ad balance-tlb balance-alb',
  clientIdentifier: 'none mac duid',
  failOverMac: 'none active follow',
  ingress: 'accept block',
  lacpRate: 'slow fast',
  primaryReselect: 'always better failure',
  vlanMode: '802.1q 802.1ad',
  volumeType: 'partition disk directory',
  wakeOnLan: 'phy unicast multicast broadcast magic magicsecure filter',
  xmitHashPolicy: 'layer2 layer3+4 layer2+3 encap2+3 encap3+4',
  'nameservers.protocol': 'Do53 DoT DoH',
  'portSelector.protocol': 'tcp udp icmp icmpv6',
  'RAIDArrayConfig.level': 'raid1',
  'RAIDArrayConfig.metadata': '1.0 1.2',
  'LVMLogicalVolumeConfig.type': 'linear raid0 raid1 raid10',
};

/**
 * Says what a scalar must be if Talos cannot decode its text. `path` starts with the document kind and ends with the
 * scalar's key.
 */
export function formatProblem(text: string, { of, name = '' }: ScalarShape, path: string): string | undefined {
  if (text === '') return undefined;
  if (of === 'enum') {
    const keys = path.replaceAll(/\[\d+\]/g, '').split('.');
    if (keys.at(-1) === 'table') return routingTable.test(text) ? undefined : 'must be main or a number from 1 to 252';
    const allowed = (enumerations[keys.slice(-2).join('.')] ?? enumerations[keys.at(-1) ?? ''])?.split(' ');
    const isKnown = allowed?.some((one) => one.toLowerCase() === text.toLowerCase()) ?? true;
    return isKnown ? undefined : `has an unknown value; allowed: ${allowed?.join(', ')}`;
  }
  if (of === 'bytes')
    return /\.(hardwareAddr|duidRaw)$/.test(path) && !/^([0-9a-f]{2}:?)+$/i.test(text)
      ? 'must be hexadecimal bytes, such as 02:00:00:00:00:01'
      : undefined;
  if (name === 'Expression!') return expressionProblem(text);
  const [isValid, must] = formats[name.replace('!', '')] ?? [];
  return isValid?.(text) === false ? must : undefined;
}

const diskFields =
  'size pretty_size io_size sector_size readonly cdrom dev_path model serial modalias wwid uuid bus_path sub_system transport rotational secondary_disks symlinks firmware_version';

/** Checks the syntax and the common type errors of a CEL expression. Only Talos has the full type information. */
function expressionProblem(text: string): string | undefined {
  try {
    parse(text);
  } catch {
    return 'is not a valid CEL expression';
  }
  const code = text.replaceAll(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g, '""');
  if (/\b\d+\s*\*\s*[kKMGTPE]i?B\b|\.size\s*[<>=!]=?\s*\d+\b/.test(code))
    return 'must use unsigned numbers for sizes, such as disk.size > 100u * GB';
  const fields = diskFields.split(' ');
  const isUnknown = [...code.matchAll(/(?<![\w.])disk\.(\w+)/g)].some(([, field = '']) => !fields.includes(field));
  return isUnknown ? `uses an unknown disk field; allowed: ${fields.join(', ')}` : undefined;
}
