import { type Timestamp, timestampDate } from '@bufbuild/protobuf/wkt';
import type { Resource } from '../../gen/cosi/resource/resource_pb.ts';
import { talosInvalidResponse } from '../../wire/talos-faults.ts';
import type { SpecCache } from './spec-cache.ts';

/** Identifies a resource type by its Talos names, such as `Disks.block.talos.dev` in namespace `runtime`. */
export interface ResourceKind {
  readonly namespace: string;
  readonly type: string;
}

/** A COSI resource read from a machine. */
export interface CosiResource {
  readonly id: string;
  /** A decimal number that increases with each change. */
  readonly version: string;
  /** `running`, or `tearingDown` while it is being deleted. */
  readonly phase: string;
  /** RFC 3339 with nanoseconds. Resources live only in memory, so none is older than the current boot. */
  readonly created: string;
  /** The parsed YAML spec, with the names and units of the Talos resource definitions. */
  readonly spec: unknown;
}

/** Context for decoding responses: the machine and call to name in faults, and the connection's spec cache. */
export interface CosiContext {
  readonly at: string;
  readonly call: string;
  readonly specs: SpecCache;
}

/** Throws `talos/garbled` if the spec is not valid YAML or the timestamp is invalid. */
export function decodeResource({ metadata, spec }: Resource, { at, call, specs }: CosiContext): CosiResource {
  try {
    return {
      id: metadata?.id ?? '',
      version: metadata?.version ?? '',
      phase: metadata?.phase ?? '',
      created: metadata?.created === undefined ? '' : renderTimestamp(metadata.created),
      spec: specs.parse(spec?.yamlSpec ?? ''),
    };
  } catch {
    throw talosInvalidResponse({ at, call, reason: `${metadata?.type ?? 'a resource'} is malformed` });
  }
}

function renderTimestamp(timestamp: Timestamp): string {
  const toSecond = timestampDate({ ...timestamp, nanos: 0 })
    .toISOString()
    .slice(0, -'.000Z'.length);
  return `${toSecond}.${String(timestamp.nanos).padStart(9, '0')}Z`;
}
