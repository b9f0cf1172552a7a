import { faultFrom } from '../../../core/fault.ts';
import { minorOf } from '../../../core/rack-spec/supported-versions.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/**
 * Returns the rack as a joining machine should see it: as in the rack file, even where the other machines lag behind.
 * The exception is the Kubernetes version. A kubelet must not be newer than the API server (version skew policy), so
 * the machine gets the version that the cluster runs and is upgraded with it later. The journal's version is used
 * unless the API server has `reported` one.
 */
export function joiningRack(rack: OpenRack, reported?: string): OpenRack {
  const { rackFile } = rack.options;
  const { spec } = rackFile;
  const runs = reported ?? rack.memory.lastPlan()?.settings['kubernetes.version'];
  if (runs === undefined || minorNumber(runs) >= minorNumber(spec.kubernetes.version)) return rack;
  const joined = { ...rackFile, spec: { ...spec, kubernetes: { ...spec.kubernetes, version: runs } } };
  return { ...rack, options: { ...rack.options, rackFile: joined } };
}

/** Asks the API server for its version. Returns `undefined` if it does not respond. */
export const readApiVersion = ({ cluster, options }: OpenRack): Promise<string | undefined> =>
  cluster
    .kube((client) => client.version(options.stop))
    .catch((thrown: unknown) => {
      if (faultFrom(thrown).kind === 'bug') throw thrown;
      return undefined;
    });

/** Returns 34 for `v1.34.1`. */
const minorNumber = (version: string): number => Number(minorOf(version).split('.')[1]);
