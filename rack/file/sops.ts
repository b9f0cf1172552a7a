import { defineFault } from '../../core/fault.ts';
import type { RunProgram } from '../../core/ports.ts';

const sopsFailed = defineFault<{ file: string; why: string }>('installer/sops-failed', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file, why }) => `${file} is encrypted with sops and could not be decrypted: ${why}`,
  state: () => 'Nothing was started, and the file is unchanged.',
  remedy: ({ file }) =>
    `Install sops and give it the key (for age, SOPS_AGE_KEY_FILE) so that sops --decrypt ${file} works, or decrypt the file first.`,
});

/** Whether YAML or JSON text has the metadata that sops adds. */
export const isSopsEncrypted = (text: string): boolean => /^(sops|\s*"sops"):/m.test(text) && text.includes('ENC[');

/** Commands that watch the rack file load it repeatedly, and a key may need a touch or a network call. */
const decrypted = new Map<string, string>();

/** Returns a file's text, decrypted by the `sops` program if it is encrypted. Throws `installer/sops-failed`. */
export async function decryptIfNeeded(
  { path, name, text }: { readonly path: string; readonly name: string; readonly text: string },
  runProgram: RunProgram | undefined,
): Promise<string> {
  if (!isSopsEncrypted(text)) return text;
  const known = decrypted.get(text);
  if (known !== undefined) return known;
  let plain = '';
  const argv = ['sops', '--decrypt', '--input-type', 'yaml', '--output-type', 'yaml', path];
  const onOutput = (chunk: string) => {
    plain += chunk;
  };
  const result = await runProgram?.({ argv, input: '', onOutput }, AbortSignal.timeout(120_000));
  if (result?.exitCode !== 0)
    throw sopsFailed({ file: name, why: result?.output.trim().split('\n')[0] || 'sops gave no reason' });
  decrypted.set(text, plain);
  return plain;
}
