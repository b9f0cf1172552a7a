import type { Emit } from '../../../core/event.ts';

/** Prints the events of `fetchMissingFiles` for a command that has no renderer. */
export const printDownloads =
  (print: (line: string) => void): Emit =>
  (event) => {
    if (event.type === 'download.started') print(`Downloading ${event.what}.`);
    if (event.type === 'plan.doubted') print(`warning: ${event.reason}`);
  };
