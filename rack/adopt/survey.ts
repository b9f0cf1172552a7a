import type { TalosObservation } from '../../core/machines/machine.ts';
import type { Role } from '../../core/rack-spec/keys/machine-entry.ts';
import type { ConfigFacts } from '../../talos/adopt/index.ts';

/** A machine of a running cluster that has been read. */
export interface LiveMachine {
  readonly name: string;
  /** Its name in Kubernetes. It differs from `name` if it is not a DNS label. */
  readonly nodeName: string;
  readonly address: string;
  readonly observation: TalosObservation;
  /** The active machine config, with its secrets. */
  readonly config: string;
  readonly facts: ConfigFacts;
  /** Another config is staged or being tried. */
  readonly hasPendingConfig: boolean;
  readonly gateway: string | undefined;
  /** The Talos platform, such as `metal` or `nocloud`. */
  readonly platform: string | undefined;
  /** The YAML of its schematic, if the image carries it. */
  readonly schematicText: string | undefined;
}

/** A member of the cluster, according to Kubernetes, etcd or Talos' discovery. */
export interface Member {
  readonly name: string;
  readonly role: Role;
  /** Its IPv4 addresses, the most likely first. */
  readonly addresses: readonly string[];
  readonly uuid?: string | undefined;
}

export interface UnreadMachine extends Member {
  readonly reason: string;
}

/** What was read from a running cluster. */
export interface Survey {
  /** Sorted, starting with a control plane. */
  readonly machines: readonly [LiveMachine, ...LiveMachine[]];
  readonly unread: readonly UnreadMachine[];
}
