import type { TalosObservation } from '../../core/machines/machine.ts';
import { checkFields } from '../document/check-fields.ts';
import type { ConfigDocument, ConfigProblem } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { findContract, type TalosContract, talosContracts } from '../document/talos-contract.ts';
import { checkApiServerArguments } from './check-api-server-arguments.ts';
import { checkConflicts } from './check-conflicts.ts';
import { checkCrossDocuments } from './check-cross-documents.ts';
import { checkFiles } from './check-files.ts';
import { checkHostname } from './check-hostname.ts';
import { checkImages } from './check-images.ts';
import { checkInventory, createdLinksOf } from './check-inventory.ts';
import { checkMainDocument } from './check-main-document.ts';
import { checkOverlaps } from './check-overlaps.ts';
import { readerOf } from './config-reader.ts';
import { networkRules } from './network-rules.ts';
import { storageRules } from './storage-rules.ts';
import { systemRules } from './system-rules.ts';

const rulesByKind = { ...networkRules, ...storageRules, ...systemRules };

export interface ValidationOptions {
  /** The version contract that the config was rendered for. */
  readonly minor: TalosContract;
  /** False for an installed machine, whose config may omit the install settings. Defaults to true. */
  readonly needsInstall?: boolean;
  /** The latest observation of the target machine. */
  readonly machine?: TalosObservation;
}

/**
 * Validates a config before it is applied, and returns everything that Talos would reject, with locations. Given a
 * machine, also reports a contract newer than its running version, and disks and links that it lacks.
 * Never quotes a secret.
 */
export function validateConfig(text: string, options: ValidationOptions): readonly ConfigProblem[] {
  const { documents, problems } = parseDocuments(text);
  return [...problems, ...validateDocuments(documents, options)];
}

/** Finds what Talos' validation accepts, but what then fails when the config is applied or the machine boots. */
export function findRuntimeProblems(documents: readonly ConfigDocument[], minor: TalosContract): ConfigProblem[] {
  const problems: ConfigProblem[] = [];
  for (const document of documents) {
    const reader = readerOf(document, minor, problems);
    checkImages(reader, document.kind);
    if (document.kind === '') checkFiles(reader);
  }
  return problems;
}

/** Like `validateConfig`, for parsed documents. */
export function validateDocuments(documents: readonly ConfigDocument[], options: ValidationOptions): ConfigProblem[] {
  const { minor, needsInstall = true, machine } = options;
  const problems: ConfigProblem[] = [];
  if (machine !== undefined) checkContract(minor, machine, problems);
  for (const document of documents) problems.push(...checkFields(document, minor, 'values'));
  problems.push(...checkConflicts(documents, minor));
  const read = documents.map((document) => ({ kind: document.kind, reader: readerOf(document, minor, problems) }));
  const main = read.find(({ kind }) => kind === '')?.reader;
  if (main === undefined)
    problems.push({ document: 'main', path: '', message: 'is missing, so the machine would stay in maintenance mode' });
  else {
    checkMainDocument(main, { needsInstall });
    checkCrossDocuments(main, read, minor);
  }
  const madeLinks = createdLinksOf(documents);
  for (const { kind, reader } of read) {
    for (const rule of rulesByKind[kind] ?? []) rule(reader);
    if (kind === 'HostnameConfig') checkHostname(reader);
    if (kind === 'KubeAPIServerConfig') checkApiServerArguments(reader);
    if (main !== undefined && kind !== '') checkOverlaps(main, reader, kind);
    if (machine !== undefined) checkInventory(reader, kind, machine, { needsInstall, madeLinks });
  }
  return problems;
}

function checkContract(minor: TalosContract, machine: TalosObservation, problems: ConfigProblem[]): void {
  const running = findContract(machine.version);
  if (running === undefined || talosContracts.indexOf(minor) <= talosContracts.indexOf(running)) return;
  const message = `the config is for Talos ${minor}, but the machine runs the older ${machine.version}`;
  problems.push({ document: 'main', path: '', message });
}
