import { minorOf } from '../../../core/rack-spec/supported-versions.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/**
 * Returns the rack as a joining machine should see it: as in the rack file, even where the other machines lag behind.
 * The exception is the Kubernetes version. A kubelet must not be newer than the API server (version skew policy), so
 * the machine gets the version that the cluster runs and is upgraded with it later.
 */
export function joiningRack(rack: OpenRack): OpenRack {
  const { rackFile } = rack.options;
  const { spec } = rackFile;
  const runs = rack.memory.lastPlan()?.settings['kubernetes.version'];
  if (runs === undefined || minorNumber(runs) >= minorNumber(spec.kubernetes.version)) return rack;
  const joined = { ...rackFile, spec: { ...spec, kubernetes: { ...spec.kubernetes, version: runs } } };
  return { ...rack, options: { ...rack.options, rackFile: joined } };
}

/** Returns 34 for `v1.34.1`. */
const minorNumber = (version: string): number => Number(minorOf(version).split('.')[1]);
