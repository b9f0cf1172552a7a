import type { ReadyRule } from '../catalog/ready-rule.ts';
import { dig, digList, digText, type KubeObject, nameOf } from '../kube/kube-object.ts';
import {
  daemonSetReadiness,
  deploymentReadiness,
  isEstablished,
  type Readiness,
  readiness,
} from '../kube/readiness.ts';

const ready: Readiness = { kind: 'ready' };

/** Evaluates the readiness of an object by the rule for its kind, or else as Flux would. */
export function objectReadiness(object: KubeObject, rules: readonly ReadyRule[] = []): Readiness {
  const waiting = (why: string): Readiness => ({ kind: 'waiting', reason: `${nameOf(object)}${why}` });
  const rule = rules.find(({ apiVersion, kind }) => apiVersion === object.apiVersion && kind === object.kind);
  if (rule !== undefined) return satisfiesRule(object, rule) ? ready : waiting(`: ${describeUnmetRule(object, rule)}`);
  if (object.apiVersion.includes('.toolkit.fluxcd.io/')) return readiness(object);
  switch (object.kind) {
    case 'CustomResourceDefinition':
      return isEstablished(object) ? ready : waiting(' is not established yet');
    case 'Deployment':
      return deploymentReadiness(object);
    case 'DaemonSet':
      return daemonSetReadiness(object);
    case 'PersistentVolumeClaim':
      return dig(object, 'status', 'phase') === 'Bound' ? ready : waiting(': not Bound yet');
    default:
      return ready;
  }
}

function satisfiesRule(object: KubeObject, rule: ReadyRule): boolean {
  if ('field' in rule) return dig(object, ...rule.field.split('.')) === rule.is;
  return digText(conditionOf(object, rule.condition), 'status') === 'True';
}

const conditionOf = (object: KubeObject, type: string) =>
  digList(object, 'status', 'conditions').find((one) => dig(one, 'type') === type);

function describeUnmetRule(object: KubeObject, rule: ReadyRule): string {
  if ('field' in rule) return `${rule.field} is ${digText(object, ...rule.field.split('.')) ?? 'not set'}`;
  return digText(conditionOf(object, rule.condition), 'message') ?? `not ${rule.condition} yet`;
}
