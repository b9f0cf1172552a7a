import { documentShape } from '../document/config-fields.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { talosContracts } from '../document/talos-contract.ts';
import { configValues } from './config-values.ts';
import { filledValues } from './filled-values.ts';
import { fragmentsOf, namedSecrets, redactFragments } from './redact-config.ts';

const replacement = '(secret)';

/** Shorter values are common words or numbers. */
const minLength = 4;
/** From this length, a key or token is also recognised by a part of it. */
const minFragmented = 20;

/** Secrets that are recognised by their form, for those of a machine whose config could not be read. */
const patterns: readonly (readonly [RegExp, string])[] = [
  [/-----BEGIN [A-Z\d ]*PRIVATE KEY-----[\w\s+/=\\]*(-----END [A-Z\d ]*PRIVATE KEY-----)?/g, replacement],
  // Base64 of a PEM block, as in machine configs.
  [/LS0tLS1CRUdJTi[\w+/=]+/g, replacement],
  [/AGE-SECRET-KEY-\w+/g, replacement],
  // Join tokens of Talos and Kubernetes.
  [/\b[a-z\d]{6}\.[a-z\d]{16}\b/g, replacement],
  [/(:\/\/[^\s/:@"']*:)[^\s/@"']+@/g, `$1${replacement}@`],
  [/((?:password|passphrase|token|secret)=)[^\s&"'\\]+/gi, `$1${replacement}`],
  [/(Bearer |Authorization: Basic )[\w.~+/=-]{8,}/g, `$1${replacement}`],
];

/** Lists the credentials in a machine config, a patch or a secrets bundle. */
export function credentialsIn(yaml: string): readonly string[] {
  const classified = parseDocuments(yaml).documents.flatMap((document) => {
    const minors = talosContracts.filter((minor) => documentShape(minor, document.kind) !== undefined);
    // A field that only some minors know is not a credential for that reason.
    const [first, ...others] = minors.map((minor) => configValues(document, minor));
    return [...(first ?? [])].flatMap(([path, { text, isCredential }]) =>
      isCredential && text.length >= 8 && others.every((one) => one.get(path)?.isCredential !== false) ? [text] : [],
    );
  });
  // `key` also names taints and labels.
  return [...classified, ...namedSecrets(yaml, (key, value) => key !== 'key' || /^[\w+/=]{32,}$/.test(value))];
}

/** Returns a function that removes these secrets from a log, with the values of variables and encrypted patches. */
export function logRedactor(secrets: Iterable<string>): (text: string) => string {
  const given = [...new Set([...secrets, ...filledValues()])].filter(({ length }) => length >= minLength);
  const forms = given.flatMap((secret) => {
    const pem = secret.startsWith('LS0tLS1CRUdJTi') ? Buffer.from(secret, 'base64').toString() : secret;
    const lines = pem.startsWith('-----BEGIN') ? pem.split('\n').filter((line) => !line.startsWith('-----')) : [];
    return [secret, JSON.stringify(secret).slice(1, -1), Buffer.from(pem).toString('base64'), ...lines];
  });
  const isToken = (form: string) => form.length >= minFragmented && /^[\w+/=]+$/.test(form);
  const pieces = new Set(forms.filter(isToken).flatMap(fragmentsOf));
  const whole = [...new Set(forms)]
    .filter((form) => form.length >= minLength && !isToken(form))
    .toSorted((one, other) => other.length - one.length);
  return (text) => {
    const known = whole.reduce((rest, form) => rest.replaceAll(form, replacement), text);
    return redactFragments(
      patterns.reduce((rest, [pattern, by]) => rest.replaceAll(pattern, by), known),
      pieces,
    );
  };
}
