import { defineFault } from '../../../core/fault.ts';
import type { HostPort } from '../../wire/open-channel.ts';
import { readCertificate } from '../secrets/check-secrets.ts';
import type { TalosKeys } from '../talos-keys.ts';
import type { Talosconfig } from './parse-talosconfig.ts';

/** What one context of a talosconfig gives a client. */
export interface TalosLogin {
  /** The file that it was read from. */
  readonly path: string;
  readonly context: string;
  readonly keys: TalosKeys;
  readonly endpoints: readonly HostPort[];
  readonly nodes: readonly string[];
  /** The roles in the client certificate, such as `os:reader`. */
  readonly roles: readonly string[];
}

const contextUnknown = defineFault<{ path: string; name: string | undefined; names: readonly string[] }>(
  'talos/context-unknown',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ path, name }) =>
      name === undefined ? `talosconfig ${path} has no current context` : `talosconfig ${path} has no context ${name}`,
    state: () => 'No machine was contacted.',
    remedy: ({ names }) =>
      names.length === 0 ? 'Use another talosconfig.' : `Choose one with --context: ${names.join(', ')}.`,
  },
);

const contextWithoutCertificate = defineFault<{ path: string; name: string }>('talos/context-without-certificate', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, name }) => `Context ${name} of talosconfig ${path} has no client certificate`,
  state: () => 'No machine was contacted.',
  remedy: () => 'Use a context with ca, crt and key. Logging in through Omni is not supported.',
});

/**
 * Selects a context, by default the current one. Throws `talos/context-unknown` and
 * `talos/context-without-certificate`.
 */
export function loginOf({ context, contexts }: Talosconfig, path: string, name = context): TalosLogin {
  const found = contexts.find((one) => one.name === name);
  if (found === undefined) throw contextUnknown({ path, name, names: contexts.map((one) => one.name) });
  const { keys, endpoints, nodes } = found;
  if (keys === undefined) throw contextWithoutCertificate({ path, name: found.name });
  const subject = readCertificate(keys.cert)?.subject ?? '';
  const roles = subject.split(/\n| \+ /).flatMap((part) => (part.startsWith('O=') ? [part.slice(2)] : []));
  return { path, context: found.name, keys, endpoints: endpoints.map(parseEndpoint), nodes, roles };
}

/** Parses an endpoint in the forms that talosctl accepts: a host, a host and port, or a URL. */
export function parseEndpoint(text: string): HostPort {
  const authority = text.replace(/^\w+:\/\/([^/]*).*$/, '$1');
  const [, bracketed, plain, port] = /^(?:\[(.+)\]|([^:]+))(?::(\d+))?$/.exec(authority) ?? [];
  const address = bracketed ?? plain ?? authority;
  if (port !== undefined) return { address, port: Number(port) };
  return text.startsWith('https://') ? { address, port: 443 } : { address };
}
