import type { RackFileSpec } from '../rack-spec.ts';
import { ownersOf } from './check-images.ts';
import type { ReportIssue } from './report-issue.ts';

/** Refuses the keys that a minimal base does not render, which would otherwise be ignored. */
export function checkConfigBase(spec: RackFileSpec, refuse: ReportIssue): void {
  const { configBase, cluster, egress, airGap } = spec;
  if (configBase !== 'minimal') return;
  for (const [path, value] of [
    [['cluster', 'kubeletSubnets'], cluster.kubeletSubnets],
    [['cluster', 'etcdSubnets'], cluster.etcdSubnets],
    [['egress'], egress],
    [['airGap'], airGap],
    ...ownersOf(spec).map(({ owner, path }) => [[...path, 'mirrorDisk'], owner.mirrorDisk] as const),
  ] as const) {
    if (value !== undefined)
      refuse(path, 'has no effect with configBase: minimal; allowed: the same setting in a patch');
  }
}
