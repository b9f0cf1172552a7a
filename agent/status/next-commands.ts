import { minutes } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';

/** File paths relative to where the command was run, quoted for a shell. */
export interface CommandPaths {
  readonly rackFile: string;
  readonly kubeconfig: string;
  readonly talosconfig: string;
  /** The state directory, if one was given. */
  readonly state?: string;
}

/** Builds command lines that can be pasted as they are, with this cluster's files filled in. */
export interface NextCommands {
  /** `words` go before the rack file, `flags` after it. */
  readonly rackwright: (words: string, flags?: string) => string;
  readonly kubectl: (words: string) => string;
  /** Targets one machine directly, because the VIP may be down. */
  readonly talosctl: (address: string, words: string) => string;
}

/** Returns the command to try after a timeout: `status` with six times the current timeouts. */
export const retryWithLongerTimeout = ({ rackwright }: NextCommands): string =>
  rackwright('status', `--timeout ${Math.min(60, Math.ceil(scaleTimeout(minutes(1)) / minutes(1)))}m`);

export const nextCommands = ({ rackFile, kubeconfig, talosconfig, state }: CommandPaths): NextCommands => ({
  rackwright(words, flags) {
    const more = [flags, state === undefined ? undefined : `--state ${state}`].filter((part) => part !== undefined);
    return ['rackwright', words, rackFile, ...more].join(' ');
  },
  kubectl: (words) => `kubectl --kubeconfig ${kubeconfig} ${words}`,
  talosctl: (address, words) => `talosctl --talosconfig ${talosconfig} -e ${address} -n ${address} ${words}`,
});
