import type { BmcReport } from '../../core/machines/bmc-report.ts';

/** `changing`: a power transition is in progress. */
export type PowerState = 'on' | 'off' | 'changing';

/**
 * Streams a machine's serial console until the signal aborts; `press` sends keys to it. Rejects if the BMC provides no
 * console.
 */
export type FollowConsole = (
  onText: (text: string, press: (keys: string) => void) => void,
  signal: AbortSignal,
) => Promise<void>;

/** The virtual CD drive of a BMC. An image is recognised by the end of its URL: a file name, or the end of one. */
export interface VirtualMedia {
  isInserted(fileName: string, signal: AbortSignal): Promise<boolean>;
  /** Some BMCs finish this later; `isInserted` confirms it. Another image is ejected only if `mayReplace` is set. */
  insert(url: string, options: { readonly mayReplace: boolean }, signal: AbortSignal): Promise<void>;
  eject(fileName: string, signal: AbortSignal): Promise<void>;
  /** Makes the next boot, and only that one, a boot from the virtual drive. */
  bootOnce(signal: AbortSignal): Promise<void>;
}

/** Power control for one machine. Calls reject with a fault from power-faults.ts or from the underlying port. */
export interface MachinePower {
  /** Names the power driver in messages: `Redfish at 10.0.1.11`. */
  readonly by: string;
  /** The driver can only power on, without confirmation. Other calls reject with `pxe/power-cannot`. */
  readonly isWakeOnly?: true;
  /** `off` may cut the power even when a graceful shutdown is requested, as a PDU does. */
  readonly isHardOffOnly?: true;
  status(signal: AbortSignal): Promise<PowerState>;
  on(signal: AbortSignal): Promise<void>;
  /** `gently` requests an OS shutdown, which may be slow or ignored. `hard` cuts the power. */
  off(how: 'gently' | 'hard', signal: AbortSignal): Promise<void>;
  /** Turns the chassis identify LED on or off. */
  identify(isOn: boolean, signal: AbortSignal): Promise<void>;
  /** Makes the next boot, and only that one, a network boot. */
  bootFromNetworkOnce(signal: AbortSignal): Promise<void>;
  /** Absent if the driver has no serial console. */
  readonly followConsole?: FollowConsole;
  /** Redfish only. */
  readonly media?: VirtualMedia;
  /** Reads firmware versions and hardware health. Absent if the driver is not a BMC. */
  readonly describe?: (signal: AbortSignal) => Promise<BmcReport>;
}

/** BMC credentials. */
export interface PowerLogin {
  readonly user: string;
  readonly password: string;
}
