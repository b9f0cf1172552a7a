import { fail, type MachineCheck, notReachableYet, pass, unknown } from './check.ts';

/** Preflight checks of the disk encryption keys. Talos first uses them after it has written the disk. */
export const encryptionChecks: readonly MachineCheck[] = [
  {
    id: 'tpm',
    title: 'it has a TPM 2.0, if a disk encryption key is sealed in it',
    evaluate({ entry, talos }) {
      if (talos === undefined) return notReachableYet(entry.name);
      if (entry.encryption?.tpm !== true) return pass('No key is sealed in a TPM.');
      const hasTpm = talos.hardware?.hasTpm;
      if (hasTpm === undefined)
        return unknown(
          'It is unknown whether it has a TPM: that is read with Secure Boot on, from Talos 1.13.',
          'Check the TPM in its firmware settings.',
        );
      return hasTpm
        ? pass('It has a TPM 2.0.')
        : fail('It has no TPM 2.0.', 'Enable the TPM in the firmware, or remove encryption.tpm.');
    },
  },
  {
    id: 'kms',
    title: 'the KMS server responds, if a disk encryption key is sealed by it',
    evaluate({ entry, talos, probes: { kms: answer } }) {
      if (talos === undefined) return notReachableYet(entry.name);
      const url = entry.encryption?.kms;
      if (url === undefined) return pass('No key is sealed by a KMS.');
      if (answer?.kind === 'responds') return pass(`${url} responds.`);
      const hint = 'Check encryption.kms, and that the machine can reach it: it cannot boot without that server.';
      return answer?.kind === 'refused'
        ? fail(`${url} refuses the connection: ${answer.why}.`, hint)
        : unknown(`${url} cannot be checked from this computer: ${answer?.why ?? 'it was not probed'}.`, hint);
    },
  },
];
