import { join } from 'node:path';
import { runCommand } from './run-command.ts';

/** Debian's ovmf package ships this test key pair, with a public password, and a variable store that trusts it. */
const key = '/usr/share/ovmf/PkKek-1-snakeoil';

/** Signs a UKI with the key that `OVMF_VARS_4M.snakeoil.fd` trusts. */
export async function signUki(directory: string, uki: string): Promise<string> {
  const opened = join(directory, 'snakeoil.key');
  const signed = `${uki}.signed`;
  await runCommand('openssl', ['pkey', '-in', `${key}.key`, '-passin', 'pass:snakeoil', '-out', opened]);
  await runCommand('sbsign', ['--key', opened, '--cert', `${key}.pem`, '--output', signed, uki]);
  return signed;
}
