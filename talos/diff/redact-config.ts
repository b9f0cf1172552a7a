import { parseAllDocuments, visit } from 'yaml';
import { documentShape } from '../document/config-fields.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { talosContracts } from '../document/talos-contract.ts';
import { configValues } from './config-values.ts';
import { isFilledValue } from './filled-values.ts';

/** Keys whose values must never appear in a message, across all documents of Talos 1.11 to 1.15. */
const secretKeys =
  /^(auth|key|kubeconfig|passphrase|secret|token|userData|.*(Secret|Token|[pP]assword|[pP]rivateKey|[pP]resharedKey))$/;
const replacement = '(secret)';
/** Any run of this many characters from a secret is redacted, since a quote may be truncated, indented or escaped. */
const fragmentLength = 12;

/**
 * Returns a function that redacts this config's secrets from any text, such as an error that quotes a line of it. It
 * covers values under secret-looking keys in any document, and everything that a diff would hide in known documents.
 * The config is scanned lazily, on the first non-empty text.
 */
export function redactorFor(config: string): (text: string) => string {
  let redact: ((text: string) => string) | undefined;
  return (text) => (text === '' ? text : (redact ??= compile(config))(text));
}

function compile(config: string): (text: string) => string {
  const secrets = namedSecrets(config);
  const whole = [...secrets].filter((secret) => secret.length < fragmentLength);
  const pieces = new Set([...secrets, ...hiddenValues(config)].flatMap(fragmentsOf));
  return (text) => whole.reduce((rest, secret) => rest.replaceAll(secret, replacement), redactFragments(text, pieces));
}

export function namedSecrets(
  config: string,
  accepts: (key: string, value: string) => boolean = () => true,
): ReadonlySet<string> {
  const secrets = new Set<string>();
  for (const document of parseAllDocuments(config)) {
    visit(document, {
      Pair(_, pair) {
        const { key, value } = pair as { key: unknown; value: unknown };
        if (!isScalar(key) || !isScalar(value)) return;
        if (
          typeof value.value === 'string' &&
          value.value.length > 0 &&
          ((secretKeys.test(String(key.value)) && accepts(String(key.value), value.value)) ||
            isFilledValue(value.value))
        ) {
          secrets.add(value.value);
        }
      },
    });
  }
  // The SideroLink join token is embedded in a URL.
  for (const [, token] of config.matchAll(/\bjointoken=([^\s&"']+)/g)) if (token !== undefined) secrets.add(token);
  return secrets;
}

/**
 * Collects values that may contain secrets, such as arguments, variables and files. Short ones end up unredacted, since
 * they are common words.
 */
function hiddenValues(config: string): string[] {
  return parseDocuments(config).documents.flatMap((document) => {
    const minors = talosContracts.filter((minor) => documentShape(minor, document.kind) !== undefined);
    // A field that is hidden in only some minors is just unknown to those, not secret.
    const [first, ...others] = minors.map((minor) => configValues(document, minor));
    return [...(first ?? [])].flatMap(([path, { text, mayBeSecret }]) =>
      mayBeSecret && others.every((values) => values.get(path)?.mayBeSecret !== false) ? [text] : [],
    );
  });
}

export function fragmentsOf(secret: string): string[] {
  const count = secret.length - fragmentLength + 1;
  return count <= 0 ? [] : Array.from({ length: count }, (_, at) => secret.slice(at, at + fragmentLength));
}

export function redactFragments(text: string, pieces: ReadonlySet<string>): string {
  let retained = '';
  let from = 0;
  for (let at = 0; at <= text.length - fragmentLength; at += 1) {
    if (!pieces.has(text.slice(at, at + fragmentLength))) continue;
    const start = at;
    while (pieces.has(text.slice(at + 1, at + 1 + fragmentLength))) at += 1;
    retained += text.slice(from, start) + replacement;
    from = at + fragmentLength;
    at = from - 1;
  }
  return retained + text.slice(from);
}

const isScalar = (node: unknown): node is { value: unknown } =>
  typeof node === 'object' && node !== null && 'value' in node;
