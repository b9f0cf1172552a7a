import type { RackFileSpec } from '../rack-spec.ts';
import type { ReportIssue } from './report-issue.ts';

/** Refuses settings that the agent in the cluster could not follow. */
export function checkClusterAgent(
  { clusterAgent, airGap, secrets, backups, hooks = [] }: RackFileSpec,
  refuse: ReportIssue,
): void {
  if (clusterAgent === undefined) return;
  const isManaging = clusterAgent.level === 'manage';
  if (!isManaging && clusterAgent.approval === 'automatic')
    refuse(['clusterAgent', 'approval'], 'has no effect at level watch; allowed: manual, or level: manage');
  if ((isManaging || backups !== undefined) && secrets === undefined)
    refuse(['clusterAgent'], 'takes etcd backups that only the agent could decrypt; allowed: add secrets.recipients');
  if (isManaging && airGap !== undefined)
    refuse(
      ['clusterAgent', 'level'],
      'cannot upgrade an air-gapped rack, which needs the cluster secrets; allowed: watch',
    );
  for (const [at, { program }] of hooks.entries())
    if (isManaging && program !== undefined)
      refuse(['hooks', at, 'program'], "cannot run in the agent's pod; allowed: url, or clusterAgent.level: watch");
}
