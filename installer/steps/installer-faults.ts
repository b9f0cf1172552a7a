import { defineFault } from '../../core/fault.ts';

export const machineChanged = defineFault<{ name: string }>('installer/machine-changed', {
  kind: 'environment',
  title: ({ name }) => `${name} has rebooted or changed state since it was inspected`,
  state: ({ name }) => `The machine config was not sent to ${name}.`,
  remedy: () => 'It will be inspected again.',
});

export const diskChanged = defineFault<{ name: string; approved: string; now: string }>('installer/disk-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, approved, now }) => `The install disk of ${name} was approved as ${approved}, but is now ${now}`,
  state: ({ name }) => `Nothing was written on ${name}.`,
  remedy: () => 'Run the same command again to review and approve the new plan.',
});

export const installFailed = defineFault<{
  name: string;
  address: string;
  disk: string;
  /** The disk on which the installer created the META partition, if it got that far. */
  meta: string | undefined;
  /** The last captured lines of its kernel log. */
  lastWords: readonly string[];
}>('installer/install-failed', {
  kind: 'operator',
  title: ({ name, address }) =>
    `${name} rebooted after the install started and is back in maintenance mode at ${address}`,
  state: ({ disk, lastWords }) =>
    `The install failed, and the disk ${disk} may be partly written. The other machines continue.${lastWords.length === 0 ? '' : ` Last log lines:${lastWords.map((line) => `\n    ${line}`).join('')}`}`,
  remedy: ({ name, meta }) =>
    `Check the console of ${name} for the installer's last messages (image, disk, firmware). ${meta === undefined ? `Then run the same command with --retry install/${name}` : `The installer started writing ${meta}, which prevents another install: clear it with rackwright wipe ${name} RACKFILE, then run the same command again.`}`,
  retry: ({ name, meta }) => (meta === undefined ? `install/${name}` : undefined),
});

export const wrongSystemDisk = defineFault<{ name: string; expected: string; actual: string }>(
  'installer/wrong-system-disk',
  {
    kind: 'operator',
    title: ({ name, expected, actual }) => `${name} runs Talos from ${actual}, but its install disk is ${expected}`,
    state: () => 'No further steps run on this machine.',
    remedy: () => 'Correct the disk in the rack file, or reset the machine and run the same command again.',
  },
);

export const wrongVersion = defineFault<{ name: string; expected: string; actual: string }>('installer/wrong-version', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, expected, actual }) => `${name} runs Talos ${actual} from its disk, not ${expected}`,
  state: () => 'No further steps run on this machine.',
  remedy: () => 'Set the installed version in the rack file, or reset the machine. This command does not upgrade.',
});

export const wrongSchematic = defineFault<{ name: string; expected: string; actual: string | undefined }>(
  'installer/wrong-schematic',
  {
    kind: 'operator',
    exitCode: 7,
    title: ({ name, expected, actual }) =>
      `${name} runs ${actual === undefined ? 'Talos without a schematic' : `the schematic ${actual}`} from its disk, not the schematic ${expected}`,
    state: () => 'No further steps run on this machine. Extensions that the rack file specifies may be missing.',
    remedy: () =>
      'Make sure that the registry or its mirror serves the installer of this schematic, then reset the machine. Or set the installed schematic in the rack file.',
  },
);

export const etcdElsewhere = defineFault<{ machine: string; chosen: string }>('installer/etcd-elsewhere', {
  kind: 'operator',
  exitCode: 3,
  title: ({ machine, chosen }) =>
    `${machine} already has an etcd cluster, and the bootstrap machine ${chosen} is not a member`,
  state: () => 'Nothing was bootstrapped: a second bootstrap would create a second cluster.',
  remedy: ({ machine }) =>
    `If the cluster on ${machine} is left over from an earlier install, reset ${machine} and run the same command again.`,
});

export const bootstrapMachineGone = defineFault<{ machine: string }>('installer/bootstrap-machine-gone', {
  kind: 'operator',
  exitCode: 3,
  title: ({ machine }) => `etcd was bootstrapped on ${machine}, which is no longer a control plane in the rack file`,
  state: () => 'Nothing was bootstrapped: bootstrapping another machine could create a second cluster.',
  remedy: ({ machine }) => `Restore ${machine} in the rack file, then run the same command again.`,
});
