import { resolve } from 'node:path';
import { stringify } from 'yaml';
import type { ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import { pinArtifacts } from '../../../installer/index.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { registryLogin } from '../../session/registry-login.ts';
import type { World } from '../../session/world.ts';
import { readArtifacts } from './read-artifacts.ts';

export interface PinFlags {
  readonly trust: boolean;
}

export const platformPin = (path: string, { trust }: PinFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec, directory, artifacts } = await readArtifacts(path, world);
    const charts = spec.platform?.source?.charts;
    const login = charts === undefined ? undefined : await registryLogin(charts, world);
    const deps = { spec, login, fetchHttp: world.fetchHttp, openHttp: world.openHttp };
    const { pins, unanswered, trusted } = await pinArtifacts(
      { artifacts, isTrusted: trust },
      deps,
      new AbortController().signal,
    );
    const named = spec.platform?.pins?.file;
    const file = named ?? `${spec.name}-pins.yaml`;
    const text = stringify(pins, { sortMapEntries: true, lineWidth: 0 });
    await world.files.writeAtomically(
      resolve(directory, file),
      `# Made by \`rackwright platform pin\`.\n${text}`,
      0o644,
    );
    printLines(world, [
      ...trusted.map((line) => `Trusted: ${line}`),
      ...unanswered.map((line) => `Cannot resolve ${line}`),
      `Wrote ${plural(pins.size, 'digest')} to ${file}. They take effect with the next render or push.`,
      ...(named === undefined ? [`First add \`pins: { file: ${file} }\` under platform in ${path}.`] : []),
    ]);
    return unanswered.length === 0 ? 0 : 2;
  });
