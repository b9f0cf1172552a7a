import { createHmac } from 'node:crypto';
import type { Random } from '../../core/ports.ts';
import { identityOf, titleOf } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { type TalosContract } from '../document/talos-contract.ts';
import { type ConfigValue, configValues } from './config-values.ts';
import { configUnreadable } from './diff-faults.ts';

/** A value that differs between two configs. A secret is shown as `(secret 1a2b3c4d)`. */
export interface ConfigChange {
  /** `main`, or kind and name. */
  readonly document: string;
  /** Dotted keys, with list indexes in brackets. */
  readonly path: string;
  /** Absent if the value was added. */
  readonly before?: string;
  /** Absent if the value was removed. */
  readonly after?: string;
}

/**
 * Diffs the effective values of two configs, document by document, in the order of the first. Secrets and all values of unknown kinds are shown
 * as HMAC fingerprints with a per-call key, so equal values match within one diff but cannot be guessed. Throws
 * `talos/config-unreadable`.
 */
export function diffConfigs(
  before: string,
  after: string,
  { minor, random }: { minor: TalosContract; random: Random },
): ConfigChange[] {
  const key = random.bytes(32);
  const show = ({ text }: ConfigValue, isSecret: boolean) =>
    isSecret ? `(secret ${createHmac('sha256', key).update(text).digest('hex').slice(0, 8)})` : text;
  const [old, now] = [before, after].map((text) => readValues(text, minor)) as [Documents, Documents];
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((document) => {
    const [left, right] = [old.get(document), now.get(document)];
    const paths = new Set([...(left?.values.keys() ?? []), ...(right?.values.keys() ?? [])]);
    return [...paths].flatMap((path): ConfigChange[] => {
      const [one, other] = [left?.values.get(path), right?.values.get(path)];
      if (one?.effective === other?.effective || isFilledIn(path, left, right) || isFilledIn(path, right, left))
        return [];
      // The previous value of a filled variable is as secret as the current one.
      const isSecret = one?.isSecret === true || other?.isSecret === true;
      return [
        {
          document: (left ?? right)?.title ?? '',
          path,
          ...(one === undefined ? {} : { before: show(one, isSecret) }),
          ...(other === undefined ? {} : { after: show(other, isSecret) }),
        },
      ];
    });
  });
}

/** Whether a section is empty in one document and has keys in the other. The keys are then compared instead. */
const isFilledIn = (path: string, empty: Document | undefined, filled: Document | undefined): boolean =>
  empty?.values.get(path)?.text === '{}' &&
  [...(filled?.values.keys() ?? [])].some((one) => one.startsWith(`${path}.`));

interface Document {
  readonly title: string;
  readonly values: ReadonlyMap<string, ConfigValue>;
}

/** Keyed by document identity. */
type Documents = ReadonlyMap<string, Document>;

/** Flattens every document of a config. Throws `talos/config-unreadable`. */
export function readValues(text: string, minor: TalosContract): Documents {
  const { documents, problems } = parseDocuments(text);
  if (problems.length > 0) throw configUnreadable({ problems });
  return new Map(
    documents.map((document) => [
      identityOf(document),
      { title: titleOf(document), values: configValues(document, minor) },
    ]),
  );
}
