import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/** What the acceptance suite is given. docs/acceptance.md describes each variable. */
export interface Settings {
  /** The Talos release that is installed. */
  readonly fromVersion: string;
  /** The Talos release that the cluster is upgraded to. */
  readonly toVersion: string;
  readonly kubernetesVersion: string;
  /** The UKI of `fromVersion`. */
  readonly uki: string;
  readonly fluxManifest: string;
  /** A plain HTTP registry with every image that the cluster pulls. */
  readonly registry: URL;
  /** Holds disks, the rack's state and logs, and outlives the run. */
  readonly directory: string;
  readonly hasKvm: boolean;
  /** All stages when undefined. */
  readonly stages: readonly string[] | undefined;
  /** A shell command that runs in the rack's network namespace for as long as the suite does. */
  readonly sidecar: string | undefined;
}

const required = ['FROM', 'TO', 'KUBERNETES', 'UKI', 'FLUX', 'REGISTRY', 'DIRECTORY'] as const;
type Name = (typeof required)[number] | 'KVM' | 'STAGES' | 'SIDECAR';

const variable = (name: Name): string => `RACKWRIGHT_TALOS_${name}`;

/** Throws an error that names all missing variables. */
export function readSettings(env: NodeJS.ProcessEnv): Settings {
  const optional = (name: Name): string | undefined => env[variable(name)] || undefined;
  const missing = required.filter((name) => optional(name) === undefined).map(variable);
  if (missing.length > 0) throw new Error(`Set ${missing.join(', ')}; see docs/acceptance.md.`);
  const value = (name: (typeof required)[number]): string => optional(name) ?? '';
  const registry = URL.parse(value('REGISTRY'));
  if (registry?.protocol !== 'http:') throw new Error(`${variable('REGISTRY')} must look like http://127.0.0.1:5000.`);
  return {
    fromVersion: value('FROM'),
    toVersion: value('TO'),
    kubernetesVersion: value('KUBERNETES'),
    uki: resolve(value('UKI')),
    fluxManifest: resolve(value('FLUX')),
    registry,
    directory: resolve(value('DIRECTORY')),
    hasKvm: optional('KVM') !== 'no' && process.arch === 'x64' && existsSync('/dev/kvm'),
    stages: optional('STAGES')?.split(','),
    sidecar: optional('SIDECAR'),
  };
}
