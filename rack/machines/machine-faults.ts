import { defineFault } from '../../core/fault.ts';

export const machineUnreachable = defineFault<{
  name: string;
  silent: readonly string[];
  reasons: readonly string[];
}>('installer/no-answer', {
  kind: 'environment',
  title: ({ name, silent, reasons }) =>
    [...(silent.length === 0 ? [] : [`${name} is unreachable at ${silent.join(' and ')}`]), ...reasons].join('; '),
  state: () => 'Nothing was sent to the machine.',
  remedy: () => 'Wait for it to boot. If it does not come up, check its console.',
});

export const machineHeld = defineFault<{ name: string; reason: string }>('installer/machine-held', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name, reason }) => `Machine ${name} is held: ${reason}`,
  state: () => 'Nothing was written to the machine.',
  remedy: () => 'Fix the rack file or disconnect the other machine, then run the same command again.',
});

export const leftoverInstall = defineFault<{ name: string; disk: string }>('installer/leftover-install', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, disk }) => leftoverSentence(name, disk),
  state: ({ name }) => `Nothing was written to ${name}.`,
  remedy: ({ name }) => leftoverRemedy(name),
});

/** Talos installs only if no disk has a META partition (`Installed` in its sequencer). */
const leftoverSentence = (name: string, disk: string) =>
  `${name} has an existing Talos install on ${disk} and would use it instead of reinstalling`;
const leftoverRemedy = (name: string) =>
  `If that install is not needed, stop this run and use rackwright wipe ${name} RACKFILE, which shows the disk contents and asks before wiping. Then run the same command again.`;

/**
 * Asks for a power cycle. Rebooting through the Talos API needs a client certificate, which maintenance mode does not
 * support.
 */
export const powerCycleRequired = (name: string): string =>
  `the disk was wiped, but Talos considers itself installed until it reboots: power-cycle ${name}`;
