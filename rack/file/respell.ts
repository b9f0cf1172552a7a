import { subnetOf } from '../../core/rack-spec/rack-network.ts';
import type { RackFileSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseImageReference } from '../../core/values/image-reference.ts';
import { parseIpv4, parseIpv4Subnet } from '../../core/values/ipv4.ts';
import type { Problem } from './describe-issue.ts';
import type { RackDocument } from './rack-document.ts';

type Holder = Record<PropertyKey, unknown>;
const isHolder = (value: unknown): value is Holder => typeof value === 'object' && value !== null;

/**
 * Replaces a rejected value with its standard spelling, if it has exactly one meaning: `1.13.9`, `480GB`, `5254.00aa.0001`.
 * Edits `values` and returns whether it changed anything. Values that the schema accepts are never passed here.
 */
export function respell(values: unknown, problem: Problem, document: Pick<RackDocument, 'source'>): boolean {
  const { path } = problem;
  const holder = path.slice(0, -1).reduce<unknown>((at, key) => (isHolder(at) ? at[key] : undefined), values);
  const key = path.at(-1);
  if (!isHolder(holder) || key === undefined || holder[key] === undefined || problem.isOfKey) return false;
  const value = holder[key];
  if (value === null && problem.expected !== undefined && typeof key === 'string' && emptiable.has(key))
    return Reflect.deleteProperty(holder, key);
  if (typeof value === 'object') return false;
  const text = typeof value === 'string' ? value.trim() : (document.source(path)?.text ?? JSON.stringify(value));
  const name = String(path.findLast((one) => typeof one === 'string'));
  const standard = ofType(text, name, problem) ?? ofKey(text, name, holder, values as RackFileSpec);
  if (standard === undefined || standard === value) return false;
  holder[key] = standard;
  return true;
}

/** Sections that mean the same when all their entries are commented out as when they are absent. */
const emptiable = new Set([
  'patches',
  'all',
  'controlplane',
  'worker',
  'classes',
  'machines',
  'cluster',
  'hooks',
  'nameservers',
  'timeServers',
  'vlans',
  'links',
  'bonds',
  'subnets',
]);

const bytesPerUnit = (prefix: string, isBinary: boolean) =>
  (isBinary ? 1024 : 1000) ** ('KMGT'.indexOf(prefix.toUpperCase()) + 1);

function ofType(text: string, name: string, { expected, allowed }: Problem): unknown {
  const bare = (one: string) => one.toLowerCase().replaceAll(/[-_ ]/g, '');
  if (allowed !== undefined)
    return allowed.find((one) => bare(String(one)) === bare(text).replace(/^(yes|on)$/, 'true'));
  if (expected === 'boolean')
    return /^(true|yes|on)$/i.test(text) ? true : /^(false|no|off)$/i.test(text) ? false : undefined;
  if (expected === 'array') return /[\s,;]/.test(text) || text === '' ? undefined : [text];
  if (expected === 'string') return text;
  if (expected !== 'number' && expected !== 'int') return undefined;
  // `480G` is binary in lsblk and decimal on a label, so a unit needs its B.
  const [, size, prefix = '', binary] = /^(\d+(?:\.\d+)?)\s*([MGT])(i)?B$/i.exec(text) ?? [];
  if (size !== undefined && name.endsWith('SizeGB'))
    return (Number(size) * bytesPerUnit(prefix, binary !== undefined)) / 1e9;
  return /^(0|[1-9]\d*)(\.\d+)?$/.test(text) ? Number(text) : undefined;
}

function ofKey(text: string, name: string, holder: Holder, file: RackFileSpec): string | undefined {
  switch (name) {
    case 'version':
      return text.replace(/^[vV]?(?=\d)/, 'v');
    case 'mac':
      return text.replaceAll(/[.\s]/g, '').replace(/^(\w{1,2}:){5}\w{1,2}$/, (mac) => mac.replaceAll(/\b\w\b/g, '0$&'));
    case 'uuid':
      return text.replaceAll(/[{}]/g, '').replace(/^(\w{8})(\w{4})(\w{4})(\w{4})(\w{12})$/, '$1-$2-$3-$4-$5');
    case 'certificate':
      return text
        .replace(/^.*=|^sha256:/i, '')
        .replaceAll(/[\s:]/g, '')
        .match(/../g)
        ?.join(':');
    case 'address':
    case 'vip':
    case 'gateway':
      return withoutPrefix(
        withPrefixLength(text),
        'through' in holder || !('name' in holder || 'subnet' in holder),
        file,
      );
    case 'subnet':
    case 'podSubnet':
    case 'serviceSubnet':
      return withPrefixLength(text);
    case 'pool':
    case 'addresses':
    case 'serviceAddresses':
      return text.replace(/[\u2010-\u2015]/, '-');
    case 'endpoint':
      return 'interface' in holder ? endpointUrl(text) : text;
    case 'installer':
      return withoutTag(text, file.talos.version);
    case 'name':
      return splitHostname(text, holder);
    case 'domain':
    case 'transport':
    case 'schematic':
      return text.toLowerCase().replace(/\.$/, '');
    default:
      return text;
  }
}

/** Converts a netmask to a prefix length. */
function withPrefixLength(text: string): string {
  const [, address, mask = ''] = /^([\d.]+)[/ ]+([\d.]{7,})$/.exec(text) ?? [];
  const bits = parseIpv4(mask)?.toString(2).padStart(32, '0') ?? '';
  return address !== undefined && /^1+0*$/.test(bits) ? `${address}/${bits.lastIndexOf('1') + 1}` : text;
}

/** Drops a prefix length that agrees with the address's subnet. A BMC may be in any subnet. */
function withoutPrefix(text: string, isAnywhere: boolean, file: RackFileSpec): string {
  const [address = '', length] = text.split('/');
  if (length === undefined || parseIpv4Subnet(text) === undefined) return text;
  if (isAnywhere) return address;
  const { subnet, subnets } = (file.network as Partial<RackFileSpec['network']> | undefined) ?? {};
  const isKnown =
    typeof subnet === 'string' &&
    (subnets === undefined ||
      (Array.isArray(subnets) && subnets.every((one: unknown) => isHolder(one) && typeof one['subnet'] === 'string')));
  return isKnown && subnetOf(file, address).subnet.endsWith(`/${length}`) ? address : text;
}

/** A bare host gets the API server's port. A URL without a port means 443. */
function endpointUrl(text: string): string {
  const url = text.toLowerCase().replace(/\/$/, '');
  if (/:\d+$/.test(url)) return url.includes('://') ? url : `https://${url}`;
  return url.includes('://') ? `${url}:443` : `https://${url}:6443`;
}

function withoutTag(text: string, version: string): string {
  const reference = text.replace(/^(docker|oci|https?):\/\//, '').replace(/\/$/, '');
  const image = parseImageReference(reference);
  return image?.tag === version && image.digest === undefined ? image.repository : reference;
}

/** Splits a machine's fully qualified name into `name` and `domain`. */
function splitHostname(text: string, holder: Holder): string {
  const [, host, domain] = /^([^.]+)\.(.*[a-z].*?)\.?$/.exec(text) ?? [];
  if (host === undefined || !('address' in holder) || !('mac' in holder || 'uuid' in holder) || 'domain' in holder)
    return text;
  holder['domain'] = domain;
  return host;
}
