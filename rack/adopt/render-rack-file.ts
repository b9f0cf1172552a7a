import { Document, isMap, isScalar, isSeq, visit } from 'yaml';
import type { RackValues } from './describe-rack.ts';

const comments: Readonly<Record<string, string>> = {
  configBase: 'Machine configs are the keys of this file, the cluster secrets and the patches. No defaults are added.',
  talos: 'Raise the versions and run rackwright upgrade.',
  cluster: 'cni, kubeProxy and scheduleOnControlPlanes repeat what the patches set.',
  variablesFile: 'Values for ${NAME} in the patches, encrypted with age.',
};

const spacedKeys = new Set([...Object.keys(comments), 'network', 'patches', 'machines']);

/** Renders the rack file of an adopted cluster, with a few comments. */
export function renderRackFile(values: RackValues): string {
  const document = new Document(values, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, { key, value }, { length: depth }) {
      if (!isScalar(key)) return;
      const name = String(key.value);
      const comment = comments[name];
      if (depth === 2)
        Object.assign(key, { spaceBefore: spacedKeys.has(name), commentBefore: comment && ` ${comment}` });
      else if (isMap(value) && (name === 'disk' || name === 'network')) value.flow = true;
      else if (isSeq(value) && name.toLowerCase().endsWith('servers')) value.flow = true;
      else if (isScalar(value) && name === 'unread')
        value.comment = ' Unreachable at adoption: its disk and its own settings are unknown.';
    },
  });
  return document.toString({ lineWidth: 0 });
}
