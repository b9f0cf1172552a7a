import type { ServiceChart } from '../service-kind.ts';
import { mebibytesOf } from '../values/amount.ts';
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
  const checks = guarded.map(({ key, allows, reason }) => {
    const isRefused =
      allows === 'growth'
        ? `lt ${mebibytesOf(key)} ${mebibytesOf(key, '$installed')}`
        : `ne (toString .Values.${key}) $installed.${key}`;
    const message = `printf "${key} cannot change from %v to %v: ${reason}" $installed.${key} .Values.${key}`;
    return `{{- if and (hasKey $installed "${key}") (${isRefused}) }}{{ fail (${message}) }}{{ end }}`;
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
