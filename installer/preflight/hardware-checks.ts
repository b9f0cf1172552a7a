import { minorOf } from '../../core/rack-spec/rack-spec.ts';
import { talosOf } from '../../core/rack-spec/talos-of.ts';
import { plural } from '../../core/values/plural.ts';
import { fail, type MachineCheck, type MachineSubject, notReachableYet, pass, unknown } from './check.ts';

/** Talos' minimum system requirements by role. The memory is what machines with 2 GB and 1 GB report, in MiB. */
const minimum = { controlplane: { cores: 2, memoryMiB: 1900 }, worker: { cores: 1, memoryMiB: 950 } } as const;

/** Returns the error that was recorded when a fact could not be read. */
const whyUnknown = ({ talos }: MachineSubject, fact: string): string =>
  talos?.unknown?.find((one) => one.fact === fact)?.why ?? 'Talos does not report it in maintenance mode';

const inventoryHint = 'Check the hardware inventory in its BMC, or continue without this check.';

/** Preflight checks that the hardware suits its role and can boot what will be installed. */
export const hardwareChecks: readonly MachineCheck[] = [
  {
    id: 'cpu',
    title: 'enough CPU cores for the role',
    evaluate: (subject) => {
      const { entry, talos } = subject;
      if (talos === undefined) return notReachableYet(entry.name);
      const processors = talos.hardware?.processors;
      // A virtual machine may list processors without core counts.
      if (processors === undefined || processors.length === 0 || processors.some(({ cores }) => cores === undefined))
        return unknown(`The number of CPU cores is unknown: ${whyUnknown(subject, 'processors')}.`, inventoryHint);
      const cores = processors.reduce((sum, one) => sum + (one.cores ?? 0), 0);
      const wanted = minimum[entry.role].cores;
      const message = `It has ${plural(cores, 'core')}; a ${entry.role} needs ${wanted}.`;
      return cores >= wanted ? pass(message) : fail(message, 'Use a larger machine, or make it a worker.');
    },
  },
  {
    id: 'memory',
    title: 'enough memory for the role',
    evaluate: (subject) => {
      const { entry, talos } = subject;
      if (talos === undefined) return notReachableYet(entry.name);
      const memory = talos.hardware?.memory;
      if (memory === undefined || memory.totalMiB === 0)
        return unknown(`The memory size is unknown: ${whyUnknown(subject, 'memory')}.`, inventoryHint);
      const wanted = minimum[entry.role].memoryMiB;
      const message = `It has ${memory.totalMiB} MiB; a ${entry.role} needs ${wanted} MiB.`;
      return memory.totalMiB >= wanted ? pass(message) : fail(message, 'Add memory, or make it a worker.');
    },
  },
  {
    id: 'firmware-mode',
    title: 'it booted in UEFI mode',
    evaluate: (subject) => {
      const { entry, talos } = subject;
      if (talos === undefined) return notReachableYet(entry.name);
      const mode = talos.hardware?.firmwareMode;
      if (mode === undefined)
        return unknown(`The firmware mode is unknown: ${whyUnknown(subject, 'firmwareMode')}.`, inventoryHint);
      if (mode === 'uefi') return pass('Its firmware runs in UEFI mode.');
      return fail(
        'Its firmware runs in BIOS mode; the installed system may not boot.',
        'Set the firmware to UEFI mode and reboot.',
      );
    },
  },
  {
    id: 'secure-boot',
    title: 'the installer matches the Secure Boot state',
    evaluate: (subject) => {
      const { spec, entry, talos } = subject;
      if (talos === undefined) return notReachableYet(entry.name);
      const isOn = talos.hardware?.secureBoot;
      const { secureBoot, installer = '' } = talosOf(spec, entry).talos;
      const isSigned = secureBoot === true || /secureboot/.test(installer);
      if (isOn === undefined)
        return unknown(`The Secure Boot state is unknown: ${whyUnknown(subject, 'secureBoot')}.`, inventoryHint);
      if (isOn && !isSigned)
        return fail(
          'Secure Boot is on, but the installer is not signed: the machine would not boot from its disk.',
          'Set talos.secureBoot in the rack file, or disable Secure Boot.',
        );
      if (!isOn && entry.encryption?.tpm === true)
        return fail(
          'Secure Boot is off, so a disk encryption key in the TPM would not be protected.',
          'Enable Secure Boot and the TPM in the firmware, or remove encryption.tpm.',
        );
      if (!isOn && isSigned)
        return pass('Secure Boot is off. The signed installer still boots, but its signatures are not enforced.');
      return pass(isOn ? 'Secure Boot is on, and the installer is signed.' : 'Secure Boot is off.');
    },
  },
  {
    id: 'talos-version',
    title: 'the booted Talos accepts the config of the version to install',
    evaluate: ({ spec, entry, talos }) => {
      if (talos === undefined) return notReachableYet(entry.name);
      const [booted, wanted] = [minorNumber(talos.version), minorNumber(spec.talos.version)];
      if (booted === undefined || wanted === undefined)
        return unknown(`It reports an unrecognized version: Talos ${talos.version}.`, 'Boot it from a Talos release.');
      const message = `It booted Talos ${talos.version}; ${spec.talos.version} will be installed.`;
      // An older Talos rejects the keys of a newer config; a newer one accepts an older config.
      if (booted >= wanted) return pass(message);
      return fail(message, `Download the UKI of Talos ${minorOf(spec.talos.version)} and reboot the machine.`);
    },
  },
];

const minorNumber = (version: string): number | undefined => {
  const minor = /^v1\.(\d+)\./.exec(version)?.[1];
  return minor === undefined ? undefined : Number(minor);
};
