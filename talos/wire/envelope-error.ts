import { status } from '@grpc/grpc-js';

interface Metadata {
  readonly error: string;
  readonly status?: { readonly code: number };
}

/** Every non-OK status, by number. */
const failures: ReadonlyMap<number, status> = new Map(
  Object.values(status)
    .filter((code) => typeof code === 'number')
    .filter((code) => code !== status.OK)
    .map((code) => [code, code]),
);

interface Envelope {
  readonly metadata?: Metadata;
  readonly messages?: readonly { readonly metadata?: Metadata }[];
}

/**
 * Extracts an error from the metadata of a successful response, or of one of its `messages`. Multi-node proxying always
 * reports errors this way, and so do Copy and Dmesg before Talos 1.14.
 */
export function envelopeError(message: object): { code: status; details: string } | undefined {
  const { metadata, messages = [] } = message as Envelope;
  const found = [metadata, ...messages.map((one) => one.metadata)].find((one) => one?.error || one?.status?.code);
  if (found === undefined) return undefined;
  const code = failures.get(found.status?.code ?? status.UNKNOWN) ?? status.UNKNOWN;
  return { code, details: found.error };
}
