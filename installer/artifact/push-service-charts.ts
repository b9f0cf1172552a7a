import { serviceCharts } from '../../cluster/index.ts';
import type { OpenHttp } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { encodeArtifact } from './encode-artifact.ts';
import { type PushOptions, pushArtifact } from './push-artifact.ts';

/**
 * Pushes each service chart to the platform's repository, tagged with its version. Nothing uses such a tag until a
 * platform references it.
 */
export async function pushServiceCharts(
  spec: RackSpec,
  options: PushOptions,
  openHttp: OpenHttp,
  signal: AbortSignal,
): Promise<void> {
  for (const { version: tag, files } of serviceCharts(spec)) {
    const chart = await encodeArtifact(new Map(files.map(({ path, text }) => [path, Buffer.from(text)])));
    await pushArtifact(chart, { ...options, tag }, openHttp, signal);
  }
}
