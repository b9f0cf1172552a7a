import { servedAt } from '../../cluster/index.ts';
import type { RackJob } from '../../rack/run/run-on-rack.ts';
import { platformArtifact } from './platform-artifact.ts';
import { serveArtifact } from './serve-artifact.ts';

/**
 * Wraps a job so that the platform artifact is served while it runs, if the rack file asks for that. An unavailable
 * port is reported before any plan is shown.
 */
export const servingPlatform = (job: RackJob): RackJob => ({
  ...job,
  async work(rack) {
    const { spec } = rack.options.rackFile;
    const at = servedAt(spec.flux?.source);
    if (at === undefined) return job.work(rack);
    const listener = await serveArtifact(await platformArtifact(spec), at, rack.ports.network);
    try {
      return await job.work(rack);
    } finally {
      await listener.close();
    }
  },
});
