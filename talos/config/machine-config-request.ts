import type { InstallDisk } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import type { TalosSecrets } from '../keys/secrets/talos-secrets.ts';

/** Inputs for rendering one machine's config. */
export interface MachineConfigRequest {
  readonly spec: RackSpec;
  /** One of `spec.machines`. */
  readonly machine: MachineSpec;
  readonly secrets: TalosSecrets;
  /** The install disk, as observed on this machine. */
  readonly installDisk: InstallDisk;
  /** Kernel name of the physical link that gets the machine's address, unless a bond does. */
  readonly link: string;
  /** Kernel names of the bond members. */
  readonly members?: readonly string[];
  /** Kernel names of the additional links, in the order of `machine.network.links`. */
  readonly ports?: readonly string[];
  /** Kernel names of the members of each additional bond. */
  readonly bondMembers?: readonly (readonly string[])[];
  /** The contract whose document layout the machine has. Defaults to the newest that the patches fit. */
  readonly form?: TalosContract;
  /** With a minimal base: the running machine has its hostname from DHCP or from Talos, so none is set. */
  readonly keepsHostname?: boolean;
}
