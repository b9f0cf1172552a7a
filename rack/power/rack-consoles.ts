import type { Clock } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { millis, seconds } from '../../core/values/millis.ts';
import type { FollowConsole, MachinePower } from '../../pxe/index.ts';
import { ConsoleCertificates } from '../../talos/index.ts';

/** Serial output lags behind the network, so a certificate that the API already presents may not be printed yet. */
const consoleLag = seconds(10);
const pollInterval = millis(500);
/** Kept low, because some BMCs lock an account after repeated failures. */
const tries = 3;
const retryDelay = seconds(10);

/** The serial consoles of machines in maintenance mode, read through their BMCs. */
export interface RackConsoles {
  /** Reads a machine's console until `close`. */
  follow(entry: Pick<MachineSpec, 'name'>, power: MachinePower): void;
  /**
   * Returns the certificate fingerprint that a machine printed on its console: `shown` if it was among them, otherwise
   * the newest. `undefined` if none was read.
   */
  certificateOf(name: string, shown: string, signal: AbortSignal): Promise<string | undefined>;
  close(): Promise<void>;
}

export function rackConsoles(clock: Pick<Clock, 'sleep' | 'monotonic'>): RackConsoles {
  const ended = new AbortController();
  const consoles = new Map<string, ConsoleCertificates>();
  const following: Promise<void>[] = [];
  /**
   * Reconnects when a working console drops. Not every BMC has one; the operator then compares fingerprints manually.
   */
  const read = async (console: ConsoleCertificates, followConsole: FollowConsole) => {
    for (let left = tries; left > 0 && !ended.signal.aborted; left -= 1) {
      const onText = (text: string) => {
        console.read(text);
        left = tries;
      };
      await followConsole(onText, ended.signal).catch(() => undefined);
      await clock.sleep(retryDelay, ended.signal);
    }
  };
  return {
    follow({ name }, { followConsole }) {
      if (followConsole === undefined || consoles.has(name)) return;
      const console = new ConsoleCertificates();
      consoles.set(name, console);
      following.push(read(console, followConsole));
    },
    async certificateOf(name, shown, signal) {
      const console = consoles.get(name);
      if (console === undefined || console.all.length === 0) return undefined;
      const deadline = clock.monotonic() + consoleLag;
      while (!console.all.includes(shown) && clock.monotonic() < deadline && !signal.aborted)
        await clock.sleep(pollInterval, signal);
      return console.all.includes(shown) ? shown : console.all.at(-1);
    },
    async close() {
      ended.abort();
      await Promise.all(following);
    },
  };
}
