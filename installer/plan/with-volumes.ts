import { platformLayers } from '../../cluster/index.ts';
import type { RackJob } from '../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../rack/run/run-outcome.ts';
import { installPlatform } from '../steps/install-platform.ts';
import { handOffOutcome, waitsForPools } from './full-install.ts';

/**
 * Extends an install to the whole platform. Once LINSTOR runs, `pools` runs with its own plan and prompt, and then the
 * layers that need volumes are waited for. If no volume could be tested, the outcome says what is still waiting.
 */
export const withVolumes = (install: RackJob, pools: Pick<RackJob, 'work'>): RackJob => ({
  ...install,
  async work(rack) {
    const installed = await install.work(rack);
    const isThere = installed.kind === 'done' || (installed.kind === 'shown' && installed.steps === 0);
    const { readOnly, rackFile } = rack.options;
    // A dry run with pending steps has no cluster yet whose disks could be listed.
    if (!isThere || !waitsForPools(rack)) return installed;
    const pooled = await pools.work(rack);
    if (readOnly || pooled.kind === 'failed' || pooled.kind === 'interrupted') return pooled;
    const isFollowed = rack.memory.hasVolumes() && rackFile.spec.flux?.source !== undefined;
    const layers = isFollowed ? platformLayers(rackFile.spec) : [];
    const waited = await rack.execute(installPlatform({ kube: rack.cluster.kube, layers, isFollowed, after: [] }));
    const { done, next } = handOffOutcome(rack);
    return outcomeOf(waited) ?? { kind: 'done', what: done, next };
  },
});
