import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { FieldTable } from '../../talos/document/config-fields.ts';
import { buildGo } from './build-go.ts';

/** The Talos releases whose machinery checks our patches: the latest patch of each supported minor on the Go proxy. */
export const patchOracles = [
  { minor: 'v1.11', talos: 'v1.11.6', modfile: 'go-1.11.mod' },
  { minor: 'v1.12', talos: 'v1.12.7', modfile: 'go-1.12.mod' },
  { minor: 'v1.13', talos: 'v1.13.9', modfile: 'go.mod' },
  { minor: 'v1.14', talos: 'v1.14.1', modfile: 'go-1.14.mod' },
] as const;

export interface PatchOracleRequest {
  /** The document kinds to describe. */
  readonly kinds?: readonly string[];
  readonly patches?: readonly {
    readonly config: string;
    readonly patches: readonly string[];
    /** Our result, or empty if we rejected the patches. */
    readonly ours: string;
  }[];
  readonly configs?: readonly string[];
}

export interface PatchVerdict {
  /** Empty if Talos accepted the patches. */
  readonly error: string;
  /** Both results, as Talos encodes them. */
  readonly patched: string;
  readonly ours: string;
  readonly oursError: string;
}

export interface ValidationVerdict {
  readonly loadError: string;
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

export interface PatchOracleAnswer {
  readonly fields?: FieldTable;
  readonly patches: readonly PatchVerdict[];
  readonly configs: readonly ValidationVerdict[];
}

export type PatchOracle = (request: PatchOracleRequest) => Promise<PatchOracleAnswer>;

const run = promisify(execFile);

/** Builds the oracle for a Talos release. It runs Talos' own code, one process per request. */
export async function patchOracle({ modfile }: (typeof patchOracles)[number]): Promise<PatchOracle> {
  const binary = await buildGo('patch-oracle', { modfile });
  return async (request) => {
    const running = run(binary, { maxBuffer: 256 * 1024 * 1024 });
    running.child.stdin?.end(JSON.stringify(request));
    return JSON.parse((await running).stdout) as PatchOracleAnswer;
  };
}
