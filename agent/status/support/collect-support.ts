import { dirname } from 'node:path';
import { faultFrom } from '../../../core/fault.ts';
import type { Files } from '../../../core/ports.ts';
import type { OnProgress } from '../../../core/progress.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type ClusterAccess, clusterAccess } from '../../../rack/access/cluster-access.ts';
import { rackPool } from '../../../rack/access/rack-pool.ts';
import { requireRole, rolesFor } from '../../../rack/access/require-role.ts';
import { queryEach } from '../../../rack/machines/query-each.ts';
import { settingsOf } from '../../../rack/memory/check-settings.ts';
import { credentialsIn, logRedactor, patchLayersOf } from '../../../talos/index.ts';
import { checkStatus, type StatusJob } from '../check-status.ts';
import { readConfig } from '../drift/read-config.ts';
import { collectNode } from './collect-node.ts';
import { type Attempt, renderJson, type SupportFile } from './support-file.ts';

export interface SupportJob extends StatusJob {
  /** The machines whose logs are collected. */
  readonly machines: readonly MachineSpec[];
  /** The versions of Rackwright and its host. */
  readonly versions: object;
  /** Secrets that are not the cluster's, such as passwords from the environment. */
  readonly otherSecrets: readonly string[];
  /** Called for each part that could not be collected. */
  readonly onMissing: (problem: string) => void;
  readonly onProgress?: OnProgress | undefined;
  readonly signal: AbortSignal;
}

/** Bounds the logs that are held in memory. */
const batchSize = 8;

/** Yields the files of a support archive, redacted. What cannot be read is listed in `errors.txt`. */
export async function* collectSupport(
  job: SupportJob,
  ports: Parameters<typeof checkStatus>[1],
): AsyncGenerator<SupportFile> {
  const { spec, secrets, accessFiles, journalPath, machines, signal } = job;
  const failures: string[] = [];
  const attempt: Attempt = (what, work) =>
    work().catch((thrown: unknown) => {
      signal.throwIfAborted();
      failures.push(`${what}: ${faultFrom(thrown).message}`);
      return undefined;
    });
  const pool = rackPool(spec, secrets, { maxIdle: 16 });
  const { talos } = clusterAccess({ spec, secrets, accessFiles, files: ports.files, pool });
  try {
    const need = { rack: spec.name, purpose: 'Reading nodes', roles: rolesFor.read };
    const canRead = (await attempt('nodes', () => requireRole(secrets, need).then(() => true))) === true;
    const redact = logRedactor([
      ...job.otherSecrets,
      ...(await findSecrets(job, canRead ? talos : undefined, ports.files)),
    ]);
    const redacted = (files: readonly (readonly [string, string | undefined])[]) =>
      files.flatMap(([path, text]): SupportFile[] => (text === undefined ? [] : [[path, redact(text)]]));
    const read = (path: string) => attempt(path, () => ports.files.readText(path));
    const status = canRead ? await attempt('status.json', () => checkStatus(job, ports)) : undefined;
    yield* redacted([
      ['versions.json', renderJson(job.versions)],
      ['settings.json', renderJson(settingsOf(spec))],
      ['status.json', status && renderJson(status)],
      ['journal.jsonl', await read(journalPath)],
      ['events.jsonl', await read(`${dirname(journalPath)}/events.jsonl`)],
    ]);
    for (let at = 0; canRead && at < machines.length; at += batchSize) {
      job.onProgress?.(at, machines.length);
      const batch = machines.slice(at, at + batchSize).map((entry) => collectNode(entry, { talos, attempt, signal }));
      yield* redacted((await Promise.all(batch)).flat());
    }
    const problems = failures.map(redact).toSorted();
    for (const problem of problems) job.onMissing(problem);
    if (problems.length > 0) yield ['errors.txt', `${problems.join('\n')}\n`];
  } finally {
    pool.close();
  }
}

/** Gathers the secrets that a log might quote. Only os:admin may read the machine configs. */
async function findSecrets(
  { spec, secrets, accessFiles, machines, signal }: SupportJob,
  talos: ClusterAccess['talos'] | undefined,
  files: Pick<Files, 'readText'>,
): Promise<ReadonlySet<string>> {
  const found = new Set<string>();
  const add = (values: readonly (string | undefined)[]) => {
    for (const value of values) if (value !== undefined) found.add(value);
  };
  const bundle = await secrets.read().catch(() => undefined);
  if (bundle !== undefined) {
    const { clusterId: _, ...rest } = bundle;
    add(Object.values(rest).map((one) => (typeof one === 'object' ? one.key : one)));
  }
  add([(await secrets.keys().catch(() => undefined))?.key]);
  for (const path of [accessFiles.talosconfig, accessFiles.kubeconfig]) {
    const text = (await files.readText(path).catch(() => undefined)) ?? '';
    add([...text.matchAll(/\b(?:key|client-key-data|token): "?([^\s"]+)/g)].map(([, value]) => value));
  }
  const patches = spec.machines.flatMap((entry) => Object.values(patchLayersOf(spec, entry)).flat());
  for (const text of new Set(patches.map((patch) => patch.text))) add(credentialsIn(text));
  if (talos === undefined) return found;
  const holders = spec.machines.filter((entry) => entry.role === 'controlplane' || machines.includes(entry));
  await queryEach(holders, async (entry) => {
    const config = await talos(entry, (client) => readConfig(client, { signal })).catch(() => undefined);
    if (config !== undefined) add(credentialsIn(config));
  });
  return found;
}
