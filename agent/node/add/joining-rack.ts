import { minorOf } from '../../../core/rack-spec/supported-versions.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/**
 * The rack as a machine joins it: by the rack file, whatever of it the others do not have yet. Only a kubelet must not be newer
 * than the API server (Kubernetes' version skew policy), so it gets the Kubernetes that the cluster runs, and is upgraded with it.
 */
export function joiningRack(rack: OpenRack): OpenRack {
  const { rackFile } = rack.options;
  const { spec } = rackFile;
  const runs = rack.memory.lastPlan()?.settings['kubernetes.version'];
  if (runs === undefined || minorNumber(runs) >= minorNumber(spec.kubernetes.version)) return rack;
  const joined = { ...rackFile, spec: { ...spec, kubernetes: { ...spec.kubernetes, version: runs } } };
  return { ...rack, options: { ...rack.options, rackFile: joined } };
}

/** 34 of `v1.34.1`. */
const minorNumber = (version: string): number => Number(minorOf(version).split('.')[1]);
