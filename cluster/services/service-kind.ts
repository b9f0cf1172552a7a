import type { Chart, ObjectReference } from '../catalog/component.ts';
import type { PlatformFacts } from '../catalog/platform-facts.ts';
import type { ReadyRule } from '../catalog/ready-rule.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import type { ValueRule } from './values/value-rule.ts';

/** The definition of a generated Helm chart. */
export interface ServiceChart<Value extends string = string> {
  readonly id: string;
  /** The chart description, also shown in the table in docs/services.md. */
  readonly purpose: string;
  readonly values: Readonly<Record<Value, ValueRule>>;
  /**
   * The chart's template. Name, namespace and values arrive as expressions such as `{{ .Values.size }}`, so anything
   * derived from them must be written in Helm syntax. Objects whose name depends on a value are not waited for.
   */
  objects(instance: ServiceInstance<Value>): readonly KubeObject[];
  /** The images that it runs, apart from those of the components that it needs. */
  readonly images?: readonly string[];
  /** Third-party charts that it installs. */
  readonly charts?: readonly Chart[];
  /** Readiness rules for objects whose kind has no `Ready` condition. */
  readonly ready?: readonly ReadyRule[];
  /** Objects that its operator creates, watched when the custom resource has no status. */
  watches?(instance: ServiceInstance<Value>): readonly ObjectReference[];
}

/** A kind of service that a tenant can create. Each is one file under `cluster/services/kinds`. */
export interface ServiceKind<Value extends string = string> extends ServiceChart<Value> {
  /** The platform components that it requires. */
  readonly needs: readonly string[];
  /**
   * A prerequisite that must be ready before its own objects are accepted. That release's name is prefixed with this
   * `id`.
   */
  readonly first?: ServiceChart;
  /** Readiness timeout in minutes. Defaults to 10. */
  readonly minutes?: number;
  /** How to connect, as a phrase that follows "Connect". */
  access(instance: ServiceInstance<Value>): string;
  /** The same from outside the cluster, if that is not through the Service `NAME-external`. */
  externalAccess?(instance: ServiceInstance<Value>): string;
  /** Whether its operator creates a PodDisruptionBudget that allows no disruption with these values. */
  blocksDrains?(instance: ServiceInstance<Value>): boolean;
  /** A Secret that the operator must create, with the key `password`. */
  secret?(instance: ServiceInstance<Value>): string;
}

export interface ServiceInstance<Value extends string = string> {
  /** The name of its objects. It is prefixed with the kind, so that services of different kinds can share a name. */
  readonly name: string;
  readonly namespace: string;
  readonly values: Readonly<Record<Value, string>>;
  readonly facts: PlatformFacts;
}

/** Type-checks that a kind reads only the values that it declares. */
export const defineService = <Value extends string>(kind: ServiceKind<Value>): ServiceKind => kind;

/** Whether a kind needs a LoadBalancer address that the rack has no pool for. */
export const lacksAddressPool = ({ needs }: ServiceKind, { serviceAddresses }: PlatformFacts): boolean =>
  needs.includes('metallb') && serviceAddresses.length === 0;

/** All value rules of a kind, including those of its prerequisite. */
export const rulesOf = ({ values, first }: ServiceKind): ServiceChart['values'] => ({ ...values, ...first?.values });
