import { checkDrift } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import { talosconfigReader } from '../../../rack/access/read-talosconfig.ts';
import { isIncomplete } from '../../../rack/adopt/adoption-warnings.ts';
import { type InspectedCluster, inspectCluster } from '../../../rack/adopt/inspect-cluster.ts';
import { parseEndpoint, type TalosLogin } from '../../../talos/index.ts';
import { renderDocument } from '../../../ui/index.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { quoteArgument } from '../../session/printing/quote-argument.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { newRackFile } from '../../session/rack/new-rack-file.ts';
import { writeAdoption } from '../../session/rack/write-adoption.ts';
import { type TalosconfigFlags, talosconfigChoiceOf } from '../../session/talosconfig-options.ts';
import type { World } from '../../session/world.ts';

export interface AdoptFlags extends TalosconfigFlags {
  readonly endpoints?: readonly string[];
  readonly nodes?: readonly string[];
  readonly name?: string;
  readonly state?: string;
  readonly output: 'text' | 'json' | 'yaml';
}

/** Exits with 2 if the files were written, but a part of the cluster could not be read. */
export const adopt = (path: string, flags: AdoptFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    await newRackFile(path, world);
    const login = await readLogin(flags, world);
    const cluster = await showProgress(world, 'Reading machines', (onProgress) =>
      inspectCluster({ login, name: flags.name }, world, onProgress),
    );
    const written = await writeAdoption(cluster, { path, state: flags.state }, world);
    const { warnings, nodeManagers, addOns, adoption } = cluster;
    const report = {
      apiVersion: 'rackwright.dev/v1alpha1',
      kind: 'AdoptionReport',
      rack: adoption.spec.name,
      talos: adoption.spec.talos.version,
      kubernetes: adoption.spec.kubernetes.version,
      verified: [...adoption.configs.keys()],
      ...written,
      addOns,
      nodeManagers,
      warnings,
      drift: await readDrift(path, flags, { adoption, login }, world),
    };
    if (flags.output === 'text') printLines(world, renderReport(report, nextCommand(path, flags)));
    else world.out.write(await renderDocument(report, flags.output));
    return isIncomplete(warnings) || report.drift.some(({ takes }) => takes === 'unknown') ? 2 : 0;
  });

async function readLogin(flags: AdoptFlags, world: World): Promise<TalosLogin> {
  // Without a rack file to match, the reader returns a context or throws.
  const login = (await talosconfigReader(talosconfigChoiceOf(flags, world), world)()) as TalosLogin;
  return {
    ...login,
    endpoints: flags.endpoints?.map(parseEndpoint) ?? login.endpoints,
    nodes: [...login.nodes, ...(flags.nodes ?? [])],
  };
}

interface Drift {
  readonly machine: string;
  readonly what: string;
  readonly takes: string;
}

/** Runs `diff` on the files as written. What it finds are older versions, and bootstrap manifests that were out of date. */
async function readDrift(
  path: string,
  { state }: AdoptFlags,
  { adoption, login }: Pick<InspectedCluster, 'adoption'> & { readonly login: TalosLogin },
  world: World,
): Promise<Drift[]> {
  const place = await loadRack(path, state === undefined ? {} : { state }, world);
  const { spec } = place.rackFile;
  const read = { ...spec, machines: spec.machines.filter(({ name }) => adoption.configs.has(name)) };
  const machines = await showProgress(world, 'Comparing machines', (onProgress) =>
    checkDrift({ ...place, spec: read, secrets: secretsAt(place, world), via: login }, world, onProgress),
  );
  return machines.flatMap(({ name: machine, differences, problem }) =>
    problem === undefined
      ? differences.map(({ what, takes }): Drift => ({ machine, what, takes }))
      : { machine, what: problem, takes: 'unknown' },
  );
}

const nextCommand = (path: string, { state }: AdoptFlags): string =>
  ['rackwright', 'status', path, ...(state === undefined ? [] : ['--state', state])].map(quoteArgument).join(' ');

interface Report extends Pick<InspectedCluster, 'addOns' | 'warnings'>, Awaited<ReturnType<typeof writeAdoption>> {
  readonly rack: string;
  readonly talos: string;
  readonly kubernetes: string;
  readonly verified: readonly string[];
  readonly drift: readonly Drift[];
}

const renderReport = (report: Report, next: string): string[] => [
  `Adopted ${report.rack}: Talos ${report.talos}, Kubernetes ${report.kubernetes}. The cluster was not changed.`,
  `A dry run on ${plural(report.verified.length, 'machine')} confirmed that these files render the live machine configs:`,
  ...report.files.map((file) => `  ${file}`),
  `The cluster secrets are in ${report.secrets}. Back up the age key ${report.identity}, which decrypts them.`,
  ...(report.addOns.length === 0 ? [] : [`Left alone: ${report.addOns.join(', ')}.`]),
  ...report.warnings.map(
    ({ machines, message }) => `warning: ${machines.length === 0 ? '' : `${machines.join(', ')}: `}${message}`,
  ),
  ...(report.drift.length === 0 ? [] : ['rackwright diff reports:']),
  ...report.drift.map(({ machine, what, takes }) => `  ${machine}: ${what} (requires: ${takes})`),
  `Next: ${next}`,
];
