import { Document, isMap, isSeq, Scalar, type YAMLMap } from 'yaml';
import { type ConfigDocument, nodeAt, textOf } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import type { CertificateAndKey } from '../keys/certificates/certificate.ts';
import { encodePem } from '../keys/certificates/pem-base64.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import { setAt } from './component-images.ts';

/** The CAs that Talos can rotate while running, by their names in `TalosSecrets`. */
export type RotatableCa = 'osCa' | 'kubernetesCa';

/** The issuing and accepted CAs of a machine, as PEM. */
export interface CaTrust {
  /** The issuing CA. Its key is empty on workers. */
  readonly issuing: CertificateAndKey;
  readonly accepted: readonly string[];
}

/**
 * Locates a CA in the config. Since Talos 1.14 the Kubernetes CA may have its own document, without base64; `section`
 * is then absent.
 */
function locateCa(
  documents: readonly ConfigDocument[],
  authority: RotatableCa,
): { readonly root: YAMLMap; readonly section?: string } {
  const own = authority === 'kubernetesCa' ? documents.find(({ kind }) => kind === 'KubeAPIServerCAConfig') : undefined;
  if (own !== undefined) return { root: own.root };
  const main = documents.find(({ kind }) => kind === '');
  if (main === undefined) throw new RangeError('cannot read CAs from a config without a main document');
  return { root: main.root, section: authority === 'osCa' ? 'machine' : 'cluster' };
}

const itemsOf = (node: unknown): readonly unknown[] => (isSeq(node) ? node.items : []);
const decoded = (pair: unknown, key: string) =>
  Buffer.from(isMap(pair) ? textOf(nodeAt(pair, key)) : '', 'base64').toString();

/** Reads the issuing and accepted certificates of one CA from a machine config. */
export function readCaTrust(config: string, authority: RotatableCa): CaTrust {
  const { root, section } = locateCa(parseDocuments(config).documents, authority);
  if (section !== undefined) {
    const ca = nodeAt(root, section, 'ca');
    return {
      issuing: { crt: decoded(ca, 'crt'), key: decoded(ca, 'key') },
      accepted: itemsOf(nodeAt(root, section, 'acceptedCAs')).map((one) => decoded(one, 'crt')),
    };
  }
  // A worker's document has only accepted CAs; the first is treated as the issuing one.
  const [crt = '', ...accepted] = [nodeAt(root, 'issuingCA', 'cert'), ...itemsOf(nodeAt(root, 'acceptedCAs'))]
    .map(textOf)
    .filter((pem) => pem !== '');
  return { issuing: { crt, key: textOf(nodeAt(root, 'issuingCA', 'key')) }, accepted };
}

/** Sets the issuing and accepted certificates of one CA, and preserves the rest of the config. */
export function withCaTrust(
  config: string,
  authority: RotatableCa,
  { issuing: { crt, key }, accepted }: CaTrust,
): string {
  const { documents } = parseDocuments(config);
  const { root, section } = locateCa(documents, authority);
  const set = (path: readonly string[], value: object) =>
    setAt(root, path, Object.keys(value).length === 0 ? undefined : new Document().createNode(value));
  if (section === undefined) {
    set(['issuingCA'], key === '' ? {} : { cert: crt, key });
    set(['acceptedCAs'], key === '' ? [crt, ...accepted] : accepted);
  } else {
    // Quoted, because a worker's empty key would otherwise be null.
    set([section, 'ca'], {
      crt: encodePem(crt),
      key: Object.assign(new Scalar(encodePem(key)), { type: Scalar.QUOTE_DOUBLE }),
    });
    set(
      [section, 'acceptedCAs'],
      accepted.map((one) => ({ crt: encodePem(one) })),
    );
  }
  return renderDocuments(documents);
}
