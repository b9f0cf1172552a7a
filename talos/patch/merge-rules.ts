import { isMap, type Node } from 'yaml';
import { isAbsent, textOf, valueOf } from '../document/config-document.ts';

/** How list items are matched between the config and a patch. */
export interface KeyedList {
  /** Returns the item's merge key. `undefined` never matches. */
  readonly keyOf: (item: Node) => string | undefined;
  /** A matched item is replaced instead of merged. */
  readonly replacesItem?: true;
}

const field = (item: Node, key: string): string => (isMap(item) ? textOf(valueOf(item, key)) : '');

/** The lists that Talos merges by key instead of appending, by Go type name. */
export const keyedLists: Readonly<Record<string, KeyedList>> = {
  /** machine.network.interfaces */
  NetworkDeviceList: {
    keyOf: (item) => {
      const name = field(item, 'interface');
      return name === '' ? selectorKey(item) : `name ${name}`;
    },
  },
  /** machine.network.interfaces[].vlans */
  VlanList: { keyOf: (item) => String(Number(field(item, 'vlanId') || 0)) },
  /** cluster.apiServer.admissionControl */
  AdmissionPluginConfigList: { keyOf: (item) => field(item, 'name') },
  /** ExtensionServiceConfig.configFiles */
  ConfigFileList: { keyOf: (item) => field(item, 'mountPath') },
  /** ImageVerificationConfig.rules */
  ImageVerificationRules: { keyOf: (item) => field(item, 'image'), replacesItem: true },
};

const selectorFields = ['busPath', 'hardwareAddr', 'permanentAddr', 'pciID', 'driver'];

/** Talos compares `physical` by pointer, so two selectors that set it are never equal. */
function selectorKey(item: Node): string | undefined {
  const selector = isMap(item) ? valueOf(item, 'deviceSelector') : undefined;
  if (!isMap(selector) || valueOf(selector, 'physical') !== undefined) return undefined;
  return `selector ${JSON.stringify(selectorFields.map((key) => field(selector, key)))}`;
}

/** Types that Talos overwrites with the patch's value even if the patch omits it. */
const alwaysOverwritten = new Set(['ByteSize!', 'PercentageSize!', 'Expression!']);
/** Types that Talos cannot merge. It fails as soon as both sides have the enclosing mapping. */
const unmergeable = new Set(['Prefix', 'Addr', 'AddrPort', 'InstallDiskSizeMatcher', 'PortRange']);

export const isAlwaysOverwritten = (form: string | undefined): boolean => alwaysOverwritten.has(form ?? '');
export const isUnmergeable = (form: string | undefined): boolean => unmergeable.has(form ?? '');

/** Types whose fields are always overwritten: any that a patch omits become empty. */
export const isKeyPair = (type: string): boolean => type.startsWith('x509.PEMEncoded');

/** A percentage in a patch does not override a byte size in the config: Talos keeps both and writes the bytes. */
export const mergeSize = (left: Node | undefined, right: Node): Node =>
  left !== undefined && textOf(right).includes('%') && !textOf(left).includes('%') ? left : right;

const urlParts = /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/;

/** Merges URLs component by component, as Talos does. Returns `undefined` if both have a user, which Talos rejects. */
export function mergeUrls(left: string, right: string): string | undefined {
  const [, ...old] = urlParts.exec(left) ?? [];
  const [, ...patch] = urlParts.exec(right) ?? [];
  const userAt = 1;
  if (old[userAt] !== undefined && patch[userAt] !== undefined) return undefined;
  const [scheme, user, host, path, query, fragment] = old.map((part, at) => patch[at] || part);
  const authority = host ? `//${user === undefined ? '' : `${user}@`}${host}` : '';
  return [scheme ? `${scheme}:` : '', authority, path, query ? `?${query}` : '', fragment ? `#${fragment}` : ''].join(
    '',
  );
}

/** Whether a scalar is the zero value of its Go type, which Talos ignores in a patch. */
export function isZero(node: Node, of: string, zeroText: string | undefined): boolean {
  const text = textOf(node);
  switch (of) {
    case 'string':
      return isAbsent(node) || text === '';
    case 'int':
    case 'float':
      return Number(text.replaceAll('_', '')) === 0;
    case 'duration':
      return /^[-+]?(0+(\.0*)?[a-zµ]*)+$/.test(text);
    case 'enum':
      return text === zeroText || text === '';
    default:
      return false;
  }
}
