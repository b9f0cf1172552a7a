import { resolve } from 'node:path';
import type { Emit } from '../../../core/event.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { BundleServer } from '../../../core/oci-content.ts';
import type { Clock, Files, LargeFiles, Network } from '../../../core/ports.ts';
import { keepsOwnTime, registryPortOf } from '../../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isInSubnet } from '../../../core/values/ipv4.ts';
import { readLockFile } from '../../../pxe/index.ts';
import { type Bundle, openBundle } from '../archive/open-bundle.ts';
import { readKey } from '../archive/signature.ts';
import { type OnBytes, verifyBundle } from '../archive/verify-bundle.ts';
import { addressNotLocal, bundleUntrusted, notAirGapped } from '../bundle-faults.ts';
import { combineContent, findEntry } from '../content.ts';
import { isPinnable, listNeeds, lockPathOf, type RackPlace } from '../needs/list-needs.ts';
import { restoreFiles } from './restore-files.ts';
import { serveBundle } from './serve-bundle.ts';
import { serveTime } from './serve-time.ts';

export interface ServingPorts {
  readonly files: Files;
  readonly largeFiles: LargeFiles;
  readonly network: Network;
  readonly clock: Clock;
}

export interface Serving extends RackPlace {
  readonly emit: Emit;
  /** Ends the verification. */
  readonly pause: AbortSignal;
  readonly onVerified?: OnBytes;
}

/** This computer's address on the rack's network, preferring the interface that the rack file names. */
export function ownAddressIn(
  { network: { interface: name, subnet } }: RackSpec,
  network: Pick<Network, 'interfaces'>,
): string | undefined {
  const links = network.interfaces().toSorted((one, other) => Number(other.name === name) - Number(one.name === name));
  return links.flatMap(({ ipv4 }) => ipv4).find(({ address }) => isInSubnet(address, subnet))?.address;
}

/**
 * Verifies bundles, restores their files, and serves them and the time at `airGap.address` while `use` runs. Later
 * bundles take precedence. Faults: `installer/not-air-gapped`, `installer/bundle-*`, `platform/port-*`.
 */
export async function withBundles<Result>(
  paths: readonly string[],
  options: Serving,
  ports: ServingPorts,
  use: (server: BundleServer) => Promise<Result>,
): Promise<Result> {
  const { file, spec } = options.rackFile;
  const { airGap } = spec;
  if (airGap === undefined) throw notAirGapped({ file, address: ownAddressIn(spec, ports.network) ?? 'ADDRESS' });
  const { address } = airGap;
  if (!ports.network.interfaces().some(({ ipv4 }) => ipv4.some((one) => one.address === address)))
    throw addressNotLocal({ address });
  const key =
    airGap.publicKey === undefined
      ? undefined
      : await readKey(resolve(options.directory, airGap.publicKey), 'public', ports.files);
  const opened: { close(): Promise<void> }[] = [];
  const closedLater = <One extends (typeof opened)[number]>(one: One): One => {
    opened.unshift(one);
    return one;
  };
  try {
    const bundles: Bundle[] = [];
    for (const path of paths) bundles.push(closedLater(await openBundle(path, ports.files)));
    for (const bundle of bundles)
      await verifyBundle(bundle, { key, signal: options.pause, onBytes: options.onVerified });
    const content = combineContent(bundles);
    if (bundles.length > 0) await restore(bundles, options, ports);
    const server = closedLater(await serveBundle(content, { address, port: registryPortOf(spec) }, ports.network));
    if (bundles.length > 0 && keepsOwnTime(spec)) {
      await serveTime(address, ports).then(closedLater, (thrown: unknown) => {
        const reason = `Rackwright does not serve the time, so machines may keep that of their hardware clocks: ${faultFrom(thrown).message}`;
        options.emit({ type: 'plan.doubted', reason });
      });
    }
    return await use(server);
  } finally {
    for (const one of opened) await one.close();
  }
}

/** Restores the files, and compares the content with the pins that the site had before. */
async function restore(bundles: readonly Bundle[], options: Serving, ports: ServingPorts): Promise<void> {
  const { digests } = await readLockFile(ports.files, lockPathOf(options));
  const content = combineContent(bundles);
  await restoreFiles(
    content,
    bundles.map(({ facts }) => facts.lock),
    options,
    ports,
  );
  for (const need of (await listNeeds(options, [], ports)).filter(isPinnable)) {
    const [pinned, entry] = [digests[need.reference], findEntry(content.entries, need.name)];
    if (
      pinned === undefined ||
      pinned !== need.digest ||
      entry === undefined ||
      entry.blobs.some(({ digest }) => digest === pinned)
    )
      continue;
    const path = bundles.findLast(({ entries }) => entries.some(({ name }) => name === entry.name))?.path ?? '';
    throw bundleUntrusted({ path, why: `${need.reference} is not ${pinned}, as rackwright.lock pins it` });
  }
}
