import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Schematic } from '../../talos/schematic/schematic.ts';
import { buildGo } from './build-go.ts';

/** The Talos releases whose machinery checks our secrets: the latest patch of each minor on the Go proxy. */
export const pkiOracleVersions = [
  { talos: 'v1.11.6', modfile: 'go-1.11.mod', tags: '' },
  { talos: 'v1.12.7', modfile: 'go-1.12.mod', tags: '' },
  { talos: 'v1.13.9', modfile: 'go.mod', tags: '' },
  { talos: 'v1.14.1', modfile: 'go-1.14.mod', tags: 'talos14' },
] as const;

interface PkiRequest {
  readonly contract?: string;
  readonly create?: true;
  readonly secrets?: string;
  readonly talosconfig?: string;
  readonly kubeconfig?: string;
  readonly schematics?: readonly Schematic[];
  readonly age?: { readonly identities: string; readonly sealed: string; readonly text: string };
}

type Facts = Readonly<Record<string, unknown>>;

interface PkiAnswer {
  readonly created?: {
    readonly secrets: string;
    readonly talosconfig: string;
    readonly authorities: Readonly<Record<string, Facts>>;
    readonly admin: Facts;
    readonly kubernetesAdmin: Facts;
  };
  readonly secrets?: {
    readonly error: string;
    readonly authorities: Readonly<Record<string, Facts>>;
    readonly signedAdmin: Facts;
    readonly rewritten: string;
  };
  readonly talosconfig?: {
    readonly error: string;
    readonly context: string;
    readonly contexts: Readonly<
      Record<string, { error: string; endpoints: readonly string[]; nodes: readonly string[] | null; client: Facts }>
    >;
  };
  readonly kubeconfig?: {
    readonly error: string;
    readonly context: string;
    readonly server: string;
    readonly client: Facts;
  };
  readonly schematics?: readonly string[];
  readonly age?: { readonly opened: string; readonly sealed: string; readonly recipient: string };
}

export type PkiOracle = (request: PkiRequest) => Promise<PkiAnswer>;

const run = promisify(execFile);

/** Builds the oracle for a Talos release, with age and the Image Factory encoder. One process per request. */
export async function pkiOracle({ modfile, tags }: (typeof pkiOracleVersions)[number]): Promise<PkiOracle> {
  const binary = await buildGo('pki-oracle', { modfile, tags });
  return async (request) => {
    const running = run(binary, { maxBuffer: 64 * 1024 * 1024 });
    running.child.stdin?.end(JSON.stringify(request));
    return JSON.parse((await running).stdout) as PkiAnswer;
  };
}
