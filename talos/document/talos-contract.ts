import { defineFault } from '../../core/fault.ts';
import { supportedTalosMinors } from '../../core/rack-spec/rack-spec.ts';

/**
 * The supported version contracts, that is, the config format of each Talos minor. A machine rejects a config that is
 * newer than itself, so each config is rendered for the version that the machine runs.
 */
export const talosContracts = supportedTalosMinors;
export type TalosContract = (typeof talosContracts)[number];

const unknownContract = defineFault<{ version: string }>('talos/contract-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ version }) => `Cannot generate a machine config for unsupported Talos version ${version}`,
  state: () => 'No machine config was generated or applied.',
  remedy: () => `Use a supported Talos version: ${talosContracts.join(', ')}.`,
});

/** Returns the contract of a version such as `v1.13.9` or `v1.14.0-rc.1`. Throws `talos/contract-unknown`. */
export function contractOf(version: string): TalosContract {
  const contract = findContract(version);
  if (contract === undefined) throw unknownContract({ version });
  return contract;
}

/** Like `contractOf`, but returns `undefined` for an unsupported version. */
export function findContract(version: string): TalosContract | undefined {
  const minor = /^v\d+\.\d+(?=\.\d)/.exec(version)?.[0];
  return talosContracts.find((known) => known === minor);
}

/** Whether `contract` is `since` or later. */
export const isContractAtLeast = (contract: TalosContract, since: TalosContract): boolean =>
  talosContracts.indexOf(contract) >= talosContracts.indexOf(since);
