import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { usesVirtualMedia } from '../../core/rack-spec/virtual-media.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { MachinePower, VirtualMedia } from '../../pxe/index.ts';
import { isoSuffix } from '../boots/media-server.ts';
import { machineFinder } from '../machines/matching/find-machine.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import type { OpenRack } from '../run/open-rack.ts';

type MediaRack = Pick<OpenRack, 'media' | 'watch' | 'options' | 'ports'>;

/** A machine that boots from virtual media, with its BMC. */
export interface MediaMachine {
  readonly entry: MachineSpec;
  readonly power: Pick<MachinePower, 'by' | 'status'>;
  readonly drive: VirtualMedia;
}

/** How long to wait for an accepted insert or eject to show before repeating it. */
const retryAfter: Millis = minutes(1);

/** Returns `undefined` for a machine that boots from the network, or whose BMC has no login. */
export const asMediaMachine = (
  { options }: Pick<OpenRack, 'options'>,
  entry: MachineSpec,
  power: MachinePower | undefined,
): MediaMachine | undefined =>
  power?.media !== undefined && usesVirtualMedia(options.rackFile.spec, entry)
    ? { entry, power, drive: power.media }
    : undefined;

/** Attaches the Talos ISO and makes it the next boot device. It never changes the power state. */
export function attachMediaStep(
  rack: MediaRack,
  { entry, power, drive }: MediaMachine,
  after: readonly string[],
): Step {
  const { media, ports } = rack;
  let insertedAt: Millis | undefined;
  let isBootSet = false;
  return defineStep<{ readonly insert?: { readonly url: string; readonly mayReplace: boolean } }>({
    id: `attach-media/${entry.name}`,
    title: `Attach the Talos ISO to ${entry.name} via ${power.by}`,
    machine: entry.name,
    after,
    timeout: minutes(10),
    async check(_past, signal) {
      const url = await media.serve(entry);
      const isOff = (await power.status(signal)) === 'off';
      const name = insertedAt === undefined ? isoSuffix : await media.fileNameOf(entry);
      const isInserted = await drive.isInserted(name, signal);
      // A mount from an earlier run may have broken when its server stopped. It is renewed unless it may be in use.
      if (isInserted && (insertedAt !== undefined || !isOff))
        return isBootSet ? done : todo('the ISO is not the next boot device', { found: {} });
      if (insertedAt !== undefined && ports.clock.monotonic() - insertedAt < retryAfter)
        return blocked(`the BMC is attaching the ISO from ${new URL(url).origin}`);
      return todo('the ISO is not attached', { found: { insert: { url, mayReplace: isOff } } });
    },
    async apply({ insert }, signal) {
      if (insert === undefined) {
        await drive.bootOnce(signal);
        isBootSet = true;
        return;
      }
      await drive.insert(insert.url, insert, signal);
      insertedAt = ports.clock.monotonic();
    },
  });
}

/**
 * Serves an attached ISO until Talos responds, and then ejects it. Talos runs from memory by then, and an installed
 * machine that boots the ISO again would halt.
 */
export function ejectMediaStep(
  { media, watch, options, ports }: MediaRack,
  { entry, power, drive }: MediaMachine,
  { after, timeout }: Pick<Step, 'after' | 'timeout'>,
): Step {
  const { spec } = options.rackFile;
  let wasAttached = false;
  let ejectedAt: Millis | undefined;
  return {
    id: `eject-media/${entry.name}`,
    title: `Eject the Talos ISO from ${entry.name} via ${power.by} once Talos responds`,
    machine: entry.name,
    after,
    timeout,
    async check(_past, signal) {
      const seen = resolveMachine(entry, spec, watch.rack());
      const responds = seen.kind === 'found' && seen.machine.talos !== undefined;
      // The BMC is not polled while the machine boots.
      if (responds || !wasAttached) wasAttached = await drive.isInserted(isoSuffix, signal);
      if (!wasAttached) return done;
      if (!responds) {
        const { origin } = new URL(await media.serve(entry));
        return blocked(
          media.wasRequested(entry)
            ? 'the BMC has read from the ISO; waiting for Talos'
            : `the BMC has not requested the ISO from ${origin}`,
        );
      }
      if (ejectedAt !== undefined && ports.clock.monotonic() - ejectedAt < retryAfter)
        return blocked('the BMC is ejecting the ISO');
      // The last reading may be from before a power cycle.
      await machineFinder({ spec, ...watch })(entry, signal);
      return todo('the ISO is still attached');
    },
    async apply(_found, signal) {
      await drive.eject(isoSuffix, signal);
      ejectedAt = ports.clock.monotonic();
    },
  };
}

/** Prepares the next boot of a running machine whose disk is about to be wiped. */
export async function attachForReboot(
  rack: MediaRack,
  { entry, drive }: MediaMachine,
  signal: AbortSignal,
): Promise<void> {
  await drive.insert(await rack.media.serve(entry), { mayReplace: false }, signal);
  await drive.bootOnce(signal);
}
