import { type ConfigDocument, type ConfigProblem, nodeAt, textOf, titleOf } from '../../document/config-document.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { linkPlaces, readSetting } from '../patches/read-settings.ts';
import { isSameValue } from './is-same-value.ts';
import { kindsOf } from './minimal-base.ts';
import { ownedValues } from './owned-values.ts';

/** Finds the settings in which a patched minimal base contradicts the rack file. */
export function findMinimalContradictions(
  documents: readonly ConfigDocument[],
  request: MachineConfigRequest,
): ConfigProblem[] {
  const changed = ownedValues(request, kindsOf(documents)).flatMap(({ kind, path, value, fixedBy, accepts }) => {
    const root = documents.find((one) => one.kind === kind)?.root;
    const found = root && nodeAt(root, ...path);
    if (fixedBy === undefined || isSameValue(found, value) || accepts?.(textOf(found)) === true) return [];
    const message = `a patch must not change ${fixedBy}`;
    return { document: titleOf({ kind, name: '' }), path: path.join('.'), message };
  });
  return [...changed, ...findOtherAddress(documents, request)];
}

function findOtherAddress(documents: readonly ConfigDocument[], { machine }: MachineConfigRequest): ConfigProblem[] {
  const addresses = readSetting(documents, linkPlaces.addresses);
  const [first] = addresses;
  const hasOwn = addresses.some(({ text }) => text.split('/')[0] === machine.address);
  if (first === undefined || hasOwn || machine.network?.dhcp === true) return [];
  const message = `sets addresses, but not the address of ${machine.name}; change both, or set network.dhcp: true on the machine`;
  return [{ document: first.document, path: first.path, message }];
}
