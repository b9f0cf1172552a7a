import { stringify } from 'yaml';
import { encodePem } from '../certificates/pem-base64.ts';
import type { TalosKeys } from '../talos-keys.ts';

export interface TalosconfigRequest {
  /** Used as the context name. */
  readonly cluster: string;
  /** Control plane addresses. Never use the VIP, which is up only while etcd is. */
  readonly endpoints: readonly string[];
  readonly keys: TalosKeys;
}

/** Builds the talosconfig context of one cluster. */
export const talosconfigContext = ({ endpoints, keys }: TalosconfigRequest) => ({
  endpoints: [...endpoints],
  ca: encodePem(keys.ca),
  crt: encodePem(keys.cert),
  key: encodePem(keys.key),
});

/** Renders a talosconfig with one context, named after the cluster. */
export const renderTalosconfig = (request: TalosconfigRequest): string =>
  stringify(
    { context: request.cluster, contexts: { [request.cluster]: talosconfigContext(request) } },
    { indent: 4, lineWidth: 0 },
  );
