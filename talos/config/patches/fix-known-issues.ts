import { isDeepStrictEqual } from 'node:util';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ConfigDocument } from '../../document/config-document.ts';
import { documentShape } from '../../document/config-fields.ts';
import { parseDocuments } from '../../document/parse-documents.ts';
import { contractOf } from '../../document/talos-contract.ts';
import { applyPatches } from '../../patch/apply-patches.ts';
import { renderDocuments } from '../../patch/patch-documents.ts';
import { connectivityProbe } from '../documents/connectivity-probe.ts';
import { etcdSubnet } from '../documents/etcd-subnet.ts';
import { renderConfigText } from '../render-config-text.ts';

interface KnownIssue {
  /** Describes the issue, for display. */
  readonly says: string;
  /** Describes what persists until the next reboot, for display. */
  readonly untilReboot?: string;
  /** Returns the patch that fixes the issue, or `undefined` if the config is not affected. */
  readonly patch: (documents: readonly ConfigDocument[], spec: RackSpec, machine: MachineSpec) => string | undefined;
}

/** Known issues in configs that earlier Rackwright versions generated. */
const knownIssues: readonly KnownIssue[] = [
  {
    says: 'etcd does not listen on the VIP',
    untilReboot: 'etcd will listen on the VIP only after the next reboot',
    patch(documents, spec, machine) {
      const main = documents.find(({ kind }) => kind === '')?.source.toJS() as MainDocument | undefined;
      const { network, cluster } = spec;
      const written = [...(cluster.etcdSubnets ?? [network.subnet]), `!${network.vip}/32`];
      if (!isDeepStrictEqual(main?.cluster?.etcd?.advertisedSubnets, written)) return undefined;
      const etcd = { subnet: etcdSubnet(spec, machine), advertisedSubnets: { $patch: 'delete' } };
      return renderConfigText([{ cluster: { etcd } }]);
    },
  },
  {
    says: 'missing network probe (without a gateway, Talos never reports the node as ready)',
    patch(documents, spec, machine) {
      const probe = documents.some(({ kind }) => kind.endsWith('ProbeConfig')) ? [] : connectivityProbe(spec, machine);
      return probe.length === 0 ? undefined : renderConfigText(probe);
    },
  },
];

interface MainDocument {
  readonly cluster?: { readonly etcd?: { readonly advertisedSubnets?: unknown } };
}

interface FixedConfig {
  readonly config: string;
  readonly mended: readonly string[];
  readonly untilReboot: readonly string[];
}

/**
 * Fixes the known issues in a live config and reports which were found. Everything else is preserved, including values
 * set by the rack file's patches.
 */
export function fixKnownConfigIssues(
  config: string,
  { spec, machine }: { readonly spec: RackSpec; readonly machine: MachineSpec },
): FixedConfig {
  // Rackwright did not generate the configs of an adopted cluster.
  if (spec.configBase === 'minimal') return { config, mended: [], untilReboot: [] };
  const { documents } = parseDocuments(config);
  const found = knownIssues.flatMap(({ says, untilReboot = [], patch }) => {
    const text = patch(documents, spec, machine);
    return text === undefined ? [] : [{ says, untilReboot, patch: { file: says, text } }];
  });
  if (found.length === 0) return { config, mended: [], untilReboot: [] };
  const all = found.map(({ patch }) => patch);
  const minor = contractOf(spec.talos.version);
  // The machine has accepted its documents, so those of a kind that is newer than the field tables are passed through.
  const unknown = documents.filter(({ kind }) => documentShape(minor, kind) === undefined);
  const patched = applyPatches(renderDocuments(documents.filter((one) => !unknown.includes(one))), { all }, minor);
  return {
    config: unknown.length === 0 ? patched : `${patched}---\n${renderDocuments(unknown)}`,
    mended: found.map(({ says }) => says),
    untilReboot: found.flatMap(({ untilReboot }) => untilReboot),
  };
}
