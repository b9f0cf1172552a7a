import type { ServiceChart } from '../service-kind.ts';
import { mebibytesOf } from '../values/amount.ts';
import type { ValueRule } from '../values/value-rule.ts';
import { templateText } from './template-text.ts';

/**
 * A template that fails a Helm upgrade if it changes a value that the running service cannot follow. Helm does not
 * expose the previous values, so they are recorded in a ConfigMap, which is kept for as long as the service's objects.
 * Returns `undefined` if all values may change.
 */
export function changeGuard(rules: ServiceChart['values']): string | undefined {
  const guarded = Object.entries(rules).flatMap(([key, { change }]) =>
    change === undefined ? [] : { key, ...change },
  );
  if (guarded.length === 0) return undefined;
  const checks = guarded.map(({ key, ...change }) => {
    const message = `printf "${key} cannot change from %v to %v: ${change.reason}" $installed.${key} .Values.${key}`;
    return `{{- if and (hasKey $installed "${key}") (${isRefused(key, change)}) }}{{ fail (${message}) }}{{ end }}`;
  });
  const record = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: '{{ $.Release.Name }}-installed',
      namespace: '{{ $.Release.Namespace }}',
      annotations: { 'helm.sh/resource-policy': 'keep' },
    },
    data: Object.fromEntries(guarded.map(({ key }) => [key, `{{ .Values.${key} }}`])),
  };
  return [
    '{{- $installed := get (lookup "v1" "ConfigMap" .Release.Namespace (print .Release.Name "-installed")) "data" | default dict }}',
    ...checks,
    templateText([record]),
  ].join('\n');
}

/** A template condition: whether the rule forbids going from the installed value to the wanted one. */
function isRefused(key: string, change: NonNullable<ValueRule['change']>): string {
  if (change.allows === 'growth') return `lt ${mebibytesOf(key)} ${mebibytesOf(key, '$installed')}`;
  if (change.allows === 'increase') return `lt (int .Values.${key}) (int $installed.${key})`;
  const differs = `ne (toString .Values.${key}) $installed.${key}`;
  if (change.allows !== 'next') return differs;
  const steps = change.order.slice(1).map((next, at) => `"${change.order[at]}" "${next}"`);
  return `and (${differs}) (ne .Values.${key} (get (dict ${steps.join(' ')}) $installed.${key}))`;
}
