import type { Chart, ObjectReference } from '../catalog/component.ts';
import type { PlatformFacts } from '../catalog/platform-facts.ts';
import type { ReadyRule } from '../catalog/ready-rule.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import type { ValueRule } from './values/value-rule.ts';

/** What a Helm chart of ours is made of. */
export interface ServiceChart<Value extends string = string> {
  readonly id: string;
  /** What it is: a line of the table in docs/services.md. */
  readonly purpose: string;
  readonly values: Readonly<Record<Value, ValueRule>>;
  /**
   * Its template. Name, namespace and values come as `{{ .Values.size }}`, so that what follows from them is said in the words of Helm.
   * An object whose name follows from a value is not waited for.
   */
  objects(order: ServiceOrder<Value>): readonly KubeObject[];
  /** What it runs, beside the images of the components that it needs. */
  readonly images?: readonly string[];
  /** Charts of others that it makes releases of. */
  readonly charts?: readonly Chart[];
  /** When these are ready, where their kinds do not say it by a condition `Ready`. */
  readonly ready?: readonly ReadyRule[];
  /** What its operator makes of them, where they say nothing of themselves. */
  watches?(order: ServiceOrder<Value>): readonly ObjectReference[];
}

/** Something that a tenant can order, and all that is known of it. Each is a file in a room of `cluster/services/kinds`. */
export interface ServiceKind<Value extends string = string> extends ServiceChart<Value> {
  /** Components of the platform that make it. */
  readonly needs: readonly string[];
  /** What has to be ready before its own objects are even taken: a release whose name has that `id` in front. */
  readonly first?: ServiceChart;
  /** How long it may take to get ready; 10 when left out. */
  readonly minutes?: number;
  /** Where it answers, and to whom, in words that follow "Reached". */
  access(order: ServiceOrder<Value>): string;
  /** A Secret that nobody makes by himself; its key is `password`. */
  secret?(order: ServiceOrder<Value>): string;
}

export interface ServiceOrder<Value extends string = string> {
  /** Of its objects: the kind comes first, so that two kinds can have services of one name. */
  readonly name: string;
  readonly namespace: string;
  readonly values: Readonly<Record<Value, string>>;
  readonly facts: PlatformFacts;
}

/** Ties the values that a kind reads to those that it names. */
export const defineService = <Value extends string>(kind: ServiceKind<Value>): ServiceKind => kind;

/** All that can be said in an order of a kind. */
export const rulesOf = ({ values, first }: ServiceKind): ServiceChart['values'] => ({ ...values, ...first?.values });
