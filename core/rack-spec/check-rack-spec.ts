import { checkOverlaps, checkPorts, checkSubnet, checkUniqueness } from './checks/check-addresses.ts';
import { checkAirGap } from './checks/check-air-gap.ts';
import { checkBoot } from './checks/check-boot.ts';
import { checkBootMethod } from './checks/check-boot-method.ts';
import { checkClusterAgent } from './checks/check-cluster-agent.ts';
import { checkConfigBase } from './checks/check-config-base.ts';
import { checkEncryption, checkImages } from './checks/check-images.ts';
import { checkClasses, checkControlPlane, checkNetworks, checkNodeSubnets } from './checks/check-machines.ts';
import { checkMirrorDisks } from './checks/check-mirror-disks.ts';
import { checkPower } from './checks/check-power.ts';
import { checkDualStack, checkEndpoint } from './checks/check-routing.ts';
import { checkPools, checkStorageSettings } from './checks/check-storage.ts';
import { checkVersions } from './checks/check-versions.ts';
import { checkVirtualMedia } from './checks/check-virtual-media.ts';
import type { ReportIssue } from './checks/report-issue.ts';
import { rackShape } from './rack-spec.ts';
import { resolveClasses } from './resolve-classes.ts';

export { renderPath } from './checks/report-issue.ts';

const checks = [
  checkVersions,
  checkConfigBase,
  checkImages,
  checkEncryption,
  checkMirrorDisks,
  checkSubnet,
  checkEndpoint,
  checkDualStack,
  checkOverlaps,
  checkPorts,
  checkAirGap,
  checkBoot,
  checkBootMethod,
  checkUniqueness,
  checkClasses,
  checkControlPlane,
  checkNetworks,
  checkNodeSubnets,
  checkPower,
  checkVirtualMedia,
  checkPools,
  checkStorageSettings,
  checkClusterAgent,
];

/**
 * The full rack file schema. It adds cross-field validation (compatible versions, addresses in their subnet, no
 * duplicates) and merges each class into its machines.
 */
export const rackSpecSchema = rackShape
  .superRefine((spec, context) => {
    const refuse: ReportIssue = (path, message) => {
      context.addIssue({ code: 'custom', path: [...path], message });
    };
    for (const check of checks) check(spec, refuse);
  })
  .transform(resolveClasses);
