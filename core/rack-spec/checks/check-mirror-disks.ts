import type { RackFileSpec } from '../rack-spec.ts';
import { ownersOf } from './check-images.ts';
import type { ReportIssue } from './report-issue.ts';

/** Talos installs on a RAID array from version 1.14 on. */
export function checkMirrorDisks(spec: RackFileSpec, refuse: ReportIssue): void {
  const { version } = spec.talos;
  if (Number(/^v1\.(\d+)/.exec(version)?.[1]) >= 14) return;
  for (const { owner, path } of ownersOf(spec))
    if (owner.mirrorDisk !== undefined)
      refuse([...path, 'mirrorDisk'], `is not supported by Talos ${version}; allowed: with Talos 1.14 or later`);
}
