import { type Fault, faultFrom } from '../../../core/fault.ts';
import { powerRefused } from '../power-faults.ts';
import { linkIn, type RedfishSystem } from './find-system.ts';
import type { RedfishCalls, RedfishObject } from './redfish-calls.ts';

/**
 * Variants of the one-time boot override that different BMCs need. Each is tried until a read confirms it, because some
 * BMCs accept the request without applying it (bmc-toolbox/bmclib#459).
 */
const variants: readonly { readonly why: string; readonly boot: (now: RedfishObject) => RedfishObject }[] = [
  {
    why: 'Supermicro reverts to Legacy if the mode is omitted (DMTF/Redfishtool#106)',
    boot: ({ BootSourceOverrideMode: mode }) => (mode === undefined ? {} : { BootSourceOverrideMode: mode }),
  },
  { why: 'HPE DL160 Gen10 rejects additional properties (bmc-toolbox/bmclib#318)', boot: () => ({}) },
];

/** Sets a one-time boot device. Fault `pxe/power-refused` if the BMC applies none of the variants. */
export async function overrideBoot(
  calls: RedfishCalls,
  { path, content }: RedfishSystem,
  { by, device }: { readonly by: string; readonly device: 'network' | 'virtual media' },
  signal: AbortSignal,
): Promise<void> {
  const now = bootOf(content);
  const target = device === 'network' ? networkTarget(now) : mediaTarget(now, content['Manufacturer']);
  const what = `set a one-time ${device} boot`;
  // AMI keeps pending settings in a separate settings object (DMTF/Redfish-Tacklebox#144).
  const settings = (content['@Redfish.Settings'] as { SettingsObject?: unknown } | undefined)?.SettingsObject;
  const settingsPath = linkIn(settings);
  const hasSettingsObject =
    settingsPath !== undefined &&
    'BootSourceOverrideTarget' in bootOf(await calls.get(settingsPath, signal).catch(() => ({})));
  const resourcePath = hasSettingsObject ? settingsPath : path;
  let failure: Fault | undefined;
  for (const { boot } of variants) {
    const override = { BootSourceOverrideEnabled: 'Once', BootSourceOverrideTarget: target, ...boot(now) };
    failure = await calls.patch(resourcePath, { Boot: override }, what, signal).then(
      () => undefined,
      (thrown: unknown) => faultFrom(thrown),
    );
    const { BootSourceOverrideTarget: applied, BootSourceOverrideEnabled: enabled } = bootOf(
      await calls.get(resourcePath, signal),
    );
    if (failure === undefined && applied === target && enabled !== 'Disabled') return;
  }
  throw failure ?? powerRefused({ by, what, why: 'the BMC accepted the request but did not apply it' });
}

const bootOf = (content: RedfishObject) => (content['Boot'] ?? {}) as RedfishObject;

/** Picks the boot target. Firmware that only supports HTTP boot does not list PXE. */
function networkTarget(boot: RedfishObject): string {
  const allowed = boot['BootSourceOverrideTarget@Redfish.AllowableValues'];
  const isHttpOnly = Array.isArray(allowed) && !allowed.includes('Pxe') && allowed.includes('UefiHttp');
  return isHttpOnly ? 'UefiHttp' : 'Pxe';
}

/** Most Supermicro boards present the virtual drive as `UsbCd`, and their `Cd` is a SATA drive. */
function mediaTarget(boot: RedfishObject, manufacturer: unknown): string {
  const allowed = [boot['BootSourceOverrideTarget@Redfish.AllowableValues']].flat();
  const prefersUsb = /supermicro/i.test(String(manufacturer)) || !allowed.includes('Cd');
  return prefersUsb && allowed.includes('UsbCd') ? 'UsbCd' : 'Cd';
}
