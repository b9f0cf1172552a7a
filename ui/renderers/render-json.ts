import type { StampedEvent } from '../../core/event.ts';
import { safeJson } from '../../core/values/safe-json.ts';
import { withStandardFields } from '../../core/values/standard-fields.ts';

/**
 * Renders an event as one line of NDJSON, without the newline, tagged with apiVersion and kind. Event fields keep their
 * names and meaning within an apiVersion.
 */
export function renderJson(event: StampedEvent): string {
  const { type, at, ...rest } = event;
  return safeJson({ apiVersion: 'rackwright.dev/v1alpha1', kind: 'Event', type, at, ...withStandardFields(rest) });
}
