import { isMap, isScalar, isSeq } from 'yaml';
import { configValues } from '../diff/config-values.ts';
import { join, textOf } from '../document/config-document.ts';
import { contractOf } from '../document/talos-contract.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import type { MachineConfigRequest } from './machine-config-request.ts';
import { placeholder } from './placeholder.ts';
import { placeholderSecrets } from './placeholder-request.ts';
import { buildMachineConfig } from './render-machine-config.ts';

/** Valid base64, so that talosctl can still load a config that has it in place of a key or certificate. */
const encodedPlaceholder = `${placeholder}+`;

/** Renders a config for review: the cluster's keys and every credential in a patch are placeholders. */
export function renderConfigForReview(request: Omit<MachineConfigRequest, 'secrets'>): string {
  const documents = buildMachineConfig({ ...request, secrets: placeholderSecrets });
  for (const document of documents) {
    const values = configValues(document, contractOf(request.spec.talos.version));
    const walk = (node: unknown, path: string): void => {
      if (isMap(node)) for (const { key, value } of node.items) walk(value, join(path, textOf(key)));
      else if (isSeq(node)) for (const [index, item] of node.items.entries()) walk(item, `${path}[${index}]`);
      else if (isScalar(node) && node.value !== '') {
        const text = textOf(node);
        if (/^LS0tLS1CRUdJTi/.test(text) && Buffer.from(text, 'base64').includes(placeholder))
          node.value = encodedPlaceholder;
        else if (values.get(path)?.isCredential && !isPlaceholder(text) && document.kind !== 'KubeEtcdEncryptionConfig')
          Object.assign(node, { value: path.endsWith('.key') ? encodedPlaceholder : placeholder, type: 'PLAIN' });
      }
    };
    walk(document.root, '');
  }
  return renderDocuments(documents);
}

const isPlaceholder = (text: string): boolean => new RegExp(`^(-----BEGIN [A-Z ]+-----\\n)?${placeholder}`).test(text);
