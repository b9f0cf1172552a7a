import { probeName } from '../config/documents/connectivity-probe.ts';
import { checkFields } from '../document/check-fields.ts';
import { type ConfigProblem, nodeAt } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { isContractAtLeast, type TalosContract } from '../document/talos-contract.ts';
import { renderDocuments } from '../patch/patch-documents.ts';

export interface DowngradedConfig {
  /** The config without Rackwright's own additions that the older Talos lacks. The same text if it has none. */
  readonly config: string;
  /** What else the older Talos cannot decode. It would boot without a config. */
  readonly problems: readonly ConfigProblem[];
  /** The config names an etcd image, so etcd's version does not follow that of Talos. */
  readonly pinsEtcd: boolean;
}

/** Prepares a live config for an older Talos minor. */
export function downgradeConfig(running: string, minor: TalosContract): DowngradedConfig {
  const { documents } = parseDocuments(running);
  const remaining = documents.filter(
    ({ kind, name }) => isContractAtLeast(minor, 'v1.13') || kind !== 'TCPProbeConfig' || name !== probeName,
  );
  return {
    config: remaining.length === documents.length ? running : renderDocuments(remaining),
    problems: remaining.flatMap((document) => checkFields(document, minor)),
    pinsEtcd: remaining.some(({ kind, root }) => kind === '' && nodeAt(root, 'cluster', 'etcd', 'image') !== undefined),
  };
}
