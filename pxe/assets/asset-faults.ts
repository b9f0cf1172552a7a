import { defineFault } from '../../core/fault.ts';
import { plural } from '../../core/values/plural.ts';

const nothingChanged = 'The asset was not added to the cache or to rackwright.lock.';

export const assetUnreachable = defineFault<{ url: string; why: string; tries: number }>('pxe/asset-unreachable', {
  kind: 'environment',
  title: ({ url, why, tries }) => `Cannot download ${url} after ${plural(tries, 'attempt')}: ${why}`,
  state: () => 'The partial download is kept and will be resumed. Assets that are already cached can still be booted.',
  remedy: () => 'Check that the server is reachable and run the command again, or import a bundle.',
});

export const assetRefused = defineFault<{ url: string; status: number; text: string }>('pxe/asset-refused', {
  kind: 'operator',
  exitCode: 4,
  title: ({ url, status, text }) => `${url} returned HTTP ${status}${text === '' ? '' : `: ${text}`}`,
  state: () => nothingChanged,
  remedy: () =>
    'Check the version, architecture and schematic, and that the schematic is registered with this factory.',
});

export const assetChanged = defineFault<{ asset: string; pinned: string; found: string }>('pxe/asset-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ asset, pinned, found }) =>
    `${asset} does not match rackwright.lock: SHA-256 is ${found}, expected ${pinned}`,
  state: () => 'The asset was rejected. The cache and rackwright.lock are unchanged.',
  remedy: ({ asset }) =>
    `If the change is expected, remove the entry ${asset} from rackwright.lock and pull again. Otherwise do not boot it.`,
});

export const assetUnusable = defineFault<{ asset: string; why: string }>('pxe/asset-unusable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ asset, why }) => `${asset} cannot be booted: ${why}`,
  state: () => `It was not served to any machine. ${nothingChanged}`,
  remedy: () => 'Download the UKI for the Talos version in the rack file: rackwright assets pull.',
});

export const signatureInvalid = defineFault<{ asset: string; why: string }>('pxe/signature-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ asset, why }) => `${asset} is not signed with the pinned certificate: ${why}`,
  state: () => `It was not served to any machine. ${nothingChanged}`,
  remedy: () =>
    'Download the signed (secureboot) image from the factory that the certificate belongs to, or correct the certificate.',
});

export const assetMissing = defineFault<{ asset: string; path: string }>('pxe/asset-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ asset, path }) => `${asset} is not in the cache: ${path}`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'Run rackwright assets pull on a host that can reach the Image Factory, or rackwright assets import BUNDLE.',
});

export const schematicMismatch = defineFault<{ factory: string; wanted: string; given: string }>(
  'pxe/schematic-differs',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ factory, wanted, given }) => `${factory} returned schematic ID ${given}, expected ${wanted}`,
    state: () => nothingChanged,
    remedy: ({ given }) =>
      `Compare your schematic with the one that the factory shows for ${given}. If they match, use that ID in the rack file.`,
  },
);

export const lockBroken = defineFault<{ path: string; why: string }>('pxe/lock-broken', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `${path} cannot be read: ${why}`,
  state: () => 'Nothing was changed.',
  remedy: ({ path }) => `Restore ${path} from git. Images cannot be verified without it.`,
});

export const bundleMissing = defineFault<{ path: string }>('pxe/bundle-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `Bundle ${path} does not exist`,
  state: () => 'The cache and rackwright.lock are unchanged.',
  remedy: () => 'Give the path of a file written by rackwright assets export.',
});

export const bundleBroken = defineFault<{ path: string; why: string }>('pxe/bundle-broken', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `Bundle ${path} is corrupt: ${why}`,
  state: () => 'Intact assets before the corrupt part were added to the cache. rackwright.lock is unchanged.',
  remedy: () => 'Copy the bundle again, or create a new one with rackwright assets export.',
});
