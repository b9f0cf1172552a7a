import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';

/** Builds `machine.systemDiskEncryption`. Each kind of key has a fixed slot, so adding one does not move another. */
export function diskEncryption({ encryption }: MachineSpec) {
  if (encryption === undefined) return {};
  const { tpm, kms, passphrase, filled } = encryption;
  if (passphrase !== undefined && filled === undefined) throw new Error(`the passphrase ${passphrase} was not loaded`);
  const keys = [
    ...(tpm === undefined ? [] : [{ slot: 0, tpm: {} }]),
    ...(kms === undefined ? [] : [{ slot: 1, kms: { endpoint: kms } }]),
    ...(filled === undefined ? [] : [{ slot: 2, static: { passphrase: filled.reveal() } }]),
  ];
  // Talos stores the keys of STATE unencrypted in META, so a passphrase there would give both partitions away.
  const sealed = keys.filter((key) => !('static' in key));
  return {
    systemDiskEncryption: {
      state: { provider: 'luks2', keys: sealed.length > 0 ? sealed : [{ slot: 0, nodeID: {} }] },
      ephemeral: { provider: 'luks2', keys },
    },
  };
}
