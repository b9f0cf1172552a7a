import { isDeepStrictEqual } from 'node:util';
import { Fault } from '../../core/fault.ts';
import type { Random } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import {
  layerPatches,
  renderPatch,
  residualPatch,
  secretsFromConfig,
  type Variables,
} from '../../talos/adopt/index.ts';
import { renderConfigText } from '../../talos/config/render-config-text.ts';
import { contractOf, renderDesiredConfig, type TalosSecrets } from '../../talos/index.ts';
import { loadRackFile } from '../file/load-rack-file.ts';
import { parseRackFile } from '../file/parse-rack-file.ts';
import { ensureMachine } from '../machines/matching/ensure-machine.ts';
import { resolveLinks } from '../machines/matching/resolve-links.ts';
import { configPending, notReproducible, secretsDisagree } from './adopt-faults.ts';
import { describeRack } from './describe-rack.ts';
import { renderRackFile } from './render-rack-file.ts';
import type { LiveMachine, Survey } from './survey.ts';

/** What adopting a cluster writes. */
export interface Adoption {
  readonly rackFile: string;
  /** Patch files by path, relative to the rack file. They contain no secrets. */
  readonly patches: ReadonlyMap<string, string>;
  /** The plain text of `variablesPath`, if the patches have secrets. */
  readonly variables: string | undefined;
  readonly secrets: TalosSecrets;
  /** The rack file as commands will load it. */
  readonly spec: RackSpec;
  /** The config that it renders for each machine that was read. */
  readonly configs: ReadonlyMap<string, string>;
}

export const variablesPath = 'patches/variables.yaml.age';

/**
 * Derives the files that describe a cluster, and proves that they render the live config of every machine that was read.
 * Faults: `rack/config-pending`, `rack/secrets-disagree`, `rack/config-not-reproducible`.
 */
export async function planAdoption(survey: Survey, name: string, random: Random): Promise<Adoption> {
  const { machines } = survey;
  const pending = machines.filter(({ hasPendingConfig }) => hasPendingConfig);
  if (pending.length > 0) throw configPending({ names: pending.map((one) => one.name) });
  const secrets = commonSecrets(survey);
  try {
    const files = renderFiles(survey, name, secrets);
    const spec = await load(files);
    return { ...files, secrets, spec, configs: renderConfigs(machines, { spec, secrets, random }) };
  } catch (thrown) {
    if (!(thrown instanceof Fault) || thrown.code !== 'installer/rack-file-invalid') throw thrown;
    const [, ...problems] = thrown.message.split('\n  ');
    throw notReproducible({ problems }, { cause: thrown });
  }
}

function commonSecrets({ machines: [first, ...others] }: Survey): TalosSecrets {
  const secrets = secretsFromConfig(first.config);
  for (const { name, config } of others.filter(({ facts }) => facts.role === 'controlplane')) {
    const own = secretsFromConfig(config);
    const keys = (Object.keys(secrets) as (keyof TalosSecrets)[]).filter(
      (key) => !isDeepStrictEqual(secrets[key], own[key]),
    );
    if (keys.length > 0) throw secretsDisagree({ one: first.name, other: name, keys });
  }
  return secrets;
}

type Files = Pick<Adoption, 'rackFile' | 'patches' | 'variables'>;

function renderFiles(survey: Survey, name: string, secrets: TalosSecrets): Files {
  const described = describeRack(survey, name);
  const { spec } = parseRackFile('rack.yaml', renderRackFile(described));
  const minor = contractOf(spec.talos.version);
  const layers = layerPatches(
    survey.machines.map((one) => ({
      name: one.name,
      role: one.facts.role,
      identifiers: identifiersOf(one),
      patch: residualPatch(one.config, { spec, secrets, machine: ensureMachine(spec, one.name) }),
    })),
    minor,
  );
  const patches = new Map<string, string>();
  const variables: Variables = new Map();
  const add = (stem: string, patch: Parameters<typeof renderPatch>[0] = []) => {
    const [file, text] = [`patches/${stem}.yaml`, renderPatch(patch, minor, variables)];
    if (text !== undefined) patches.set(file, text);
    return text === undefined ? undefined : [{ file }];
  };
  const { machines: entries, ...keys } = described;
  const shared = {
    all: add('all', layers.all),
    controlplane: add('controlplane', layers.controlplane),
    worker: add('worker', layers.worker),
  };
  const machines = entries.map((entry) => ({
    ...entry,
    patches: add(`machines/${entry.name}`, layers.machines.get(entry.name)),
  }));
  const hasSecrets = variables.size > 0;
  return {
    rackFile: renderRackFile({
      ...keys,
      patches: shared,
      ...(hasSecrets && { variablesFile: variablesPath }),
      machines,
    }),
    patches,
    variables: hasSecrets ? renderConfigText([Object.fromEntries(variables)]) : undefined,
  };
}

const identifiersOf = ({ address, facts, observation: { links, disks } }: LiveMachine): string[] =>
  [
    address,
    ...facts.staticAddresses,
    ...links.map(({ mac }) => mac),
    ...disks.flatMap(({ serial, wwid }) => [serial, wwid]),
  ].filter((one) => one !== undefined);

/** Loads the files from memory exactly as a later command loads them from disk. */
async function load({ rackFile, patches, variables }: Files): Promise<RackSpec> {
  const readText = async (path: string) => (path === `/${variablesPath}` ? variables : patches.get(path.slice(1)));
  return (await loadRackFile({ file: 'rack.yaml', text: rackFile, directory: '/' }, { readText })).spec;
}

function renderConfigs(
  machines: readonly LiveMachine[],
  { spec, secrets, random }: Pick<Adoption, 'spec' | 'secrets'> & { readonly random: Random },
): Map<string, string> {
  const rendered = machines.map(({ name, config, observation }) => {
    const machine = ensureMachine(spec, name);
    return {
      name,
      ...renderDesiredConfig(config, { spec, machine, secrets, ...resolveLinks(machine, observation) }, random),
    };
  });
  const problems = rendered.flatMap(({ name, changes }) =>
    changes.map(({ document, path }) => `${name}: ${document === 'main' ? path : `${document} ${path}`}`),
  );
  if (problems.length > 0) throw notReproducible({ problems });
  return new Map(rendered.map(({ name, config }) => [name, config]));
}
