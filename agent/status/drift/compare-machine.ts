import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Random } from '../../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { renderDisk, resolveDisk, systemIdOf } from '../../../rack/machines/matching/resolve-disk.ts';
import { resolveLinks } from '../../../rack/machines/matching/resolve-links.ts';
import { runsTarget, systemName, systemOf, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import { isChangedElsewhere, type SentConfig } from '../../../rack/memory/sent-config.ts';
import {
  changeEffectOf,
  contractOf,
  digestConfig,
  renderDesiredConfig,
  type TalosSecrets,
} from '../../../talos/index.ts';
import type { Difference } from './difference.ts';

/** A machine's live state. */
export interface RunningMachine {
  readonly observation: TalosObservation;
  /** The active machine config. */
  readonly config: string;
}

export interface Comparison {
  readonly differences: readonly Difference[];
  /** The desired machine config, for callers that apply it. */
  readonly config: string;
}

export interface CompareOptions {
  readonly spec: RackSpec;
  readonly secrets: TalosSecrets;
  /** The last-applied config. If it was not recorded, the origin of a change cannot be determined. */
  readonly sent: SentConfig | undefined;
  readonly random: Random;
}

/**
 * Three-way comparison of the last-applied config, the live state and the rack file. Faults: those of `resolveLinks` and
 * `renderDesiredConfig`.
 */
export function compareMachine(
  entry: MachineSpec,
  { observation, config: running }: RunningMachine,
  { spec, secrets, sent, random }: CompareOptions,
): Comparison {
  const request = { spec, machine: entry, secrets, ...resolveLinks(entry, observation) };
  const { config, changes, kubernetes } = renderDesiredConfig(running, request, random);
  const digestOptions = { minor: contractOf(spec.talos.version), key: secrets.clusterSecret };
  // Older journal records digest the literal text, and newer ones the effective value.
  const digests =
    changes.length === 0
      ? []
      : [false, true].map((isLiteral) => digestConfig(running, { ...digestOptions, isLiteral }));
  return {
    config,
    differences: [
      ...compareSystem(spec, entry, observation),
      ...compareDisk(entry, observation),
      ...compareAddress(entry, observation),
      ...kubernetes.map(({ component, runs, wanted }) => ({
        part: 'kubernetes' as const,
        what: component,
        runs,
        wanted,
        takes: 'upgrade' as const,
      })),
      ...changes.map((change): Difference => {
        const { document, path, before, after } = change;
        return {
          part: 'config',
          what: document === 'main' ? path : `${document} ${path}`,
          ...(before === undefined ? {} : { runs: before }),
          ...(after === undefined ? {} : { wanted: after }),
          ...changeEffectOf(change),
          changedBy:
            sent === undefined
              ? 'unknown'
              : digests.every((now) => isChangedElsewhere(change, now, sent))
                ? 'somebody'
                : 'rack-file',
        };
      }),
    ],
  };
}

function compareSystem(spec: RackSpec, entry: MachineSpec, observation: TalosObservation): readonly Difference[] {
  const target = upgradeTarget(spec, entry);
  if (runsTarget(observation, target)) return [];
  return [
    {
      part: 'talos',
      what: 'Talos',
      runs: systemName(systemOf(observation)),
      wanted: systemName(target),
      takes: 'upgrade',
    },
  ];
}

/** Compares the system disk with the selector. A selector that matches no disk, or several, is not drift. */
function compareDisk({ disk }: MachineSpec, { disks, systemDisk }: TalosObservation): readonly Difference[] {
  const [choice, runs] = [resolveDisk(disk, disks), disks.find(({ name }) => name === systemDisk)];
  if (choice.kind !== 'one' || runs === undefined) return [];
  if (choice.disk.mirror === undefined ? choice.disk.name === runs.name : choice.id === systemIdOf(runs, disks))
    return [];
  const because = 'the install disk cannot be changed without reinstalling';
  return [
    {
      part: 'machine',
      what: 'disk',
      runs: renderDisk(runs),
      wanted: renderDisk(choice.disk),
      takes: 'install',
      because,
    },
  ];
}

/** Compares a control plane's address, by which the other etcd members know it. */
function compareAddress({ role, address }: MachineSpec, observation: TalosObservation): readonly Difference[] {
  const runs = observation.addresses.map(({ cidr }) => cidr.split('/')[0]);
  if (role !== 'controlplane' || runs.includes(address)) return [];
  const because = 'etcd identifies a member by its address';
  return [{ part: 'machine', what: 'address', runs: observation.address, wanted: address, takes: 'install', because }];
}
