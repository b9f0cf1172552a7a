/** The installer package: from a rack file and booting machines to a running cluster. */

export { pinArtifacts } from './artifact/pin-artifacts.ts';
export { platformArtifact } from './artifact/platform-artifact.ts';
export { pushArtifact } from './artifact/push-artifact.ts';
export { pushImage } from './artifact/push-image.ts';
export { pushServiceCharts } from './artifact/push-service-charts.ts';
export { resolveDigest } from './artifact/resolve-digest.ts';
export { fetchMissingFiles } from './fetch-missing-files.ts';
export { readFluxManifest } from './plan/read-flux-manifest.ts';
export { type PlanFile, parsePlanFile } from './plan-file/plan-file.ts';
export { planMissing } from './plan-file/plan-file-faults.ts';
export { locateRackFile } from './plan-file/rack-file-reference.ts';
export { parseReference } from './preflight/probes/probe-image.ts';
export { runApply } from './run-apply.ts';
export { runPlanInstall } from './run-plan-install.ts';
export { runUp } from './run-up.ts';
