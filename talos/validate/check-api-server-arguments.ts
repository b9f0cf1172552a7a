import type { ConfigReader } from './config-reader.ts';

/**
 * Argument prefixes that Talos manages through other documents (types/k8s, KubeAPIServerConfig). The longest match
 * wins.
 */
const denied: readonly (readonly [beginning: string, instead: string])[] = [
  ['oidc-signing-algs', 'cannot be set: all algorithms of RFC 7518 are accepted'],
  ['oidc-', 'must be configured in KubeAuthenticationConfig instead'],
  ['anonymous-auth', 'must be configured in KubeAuthenticationConfig instead'],
  ['authentication-config', 'must be configured in KubeAuthenticationConfig instead'],
  ['authorization-config', 'must be configured in KubeAuthorizerConfig instead'],
  ['authorization-mode', 'must be configured in KubeAuthorizerConfig instead'],
  ['authorization-webhook-', 'must be configured in KubeAuthorizerConfig instead'],
];

/** Rejects API server arguments that would conflict with another document. */
export function checkApiServerArguments(document: ConfigReader): void {
  for (const { key, path } of document.below('extraArgs')) {
    const found = denied.find(([beginning]) => key.startsWith(beginning));
    if (found !== undefined) document.refuse(path, found[1]);
  }
}
