import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import type { SourceLocation } from '../../core/fault.ts';
import type { HostAccess } from '../../core/rack-spec/keys/host-access.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { SecretText } from '../../core/values/secret-text.ts';
import { placeholder } from '../../talos/index.ts';
import { loadVariables, type SecretSources } from './load-variables.ts';
import type { RackFile } from './parse-rack-file.ts';
import type { SourceFiles } from './read-source-text.ts';

interface LoadedAccess {
  readonly spec: RackSpec;
  readonly problems: readonly { readonly place: SourceLocation; readonly message: string }[];
  /** Passwords that were allowed to be missing, for display. */
  readonly missing: readonly string[];
}

/** Fills in the passwords and reads the CA files of `egress` and `registries.hosts`. */
export async function loadHostAccess(
  rackFile: RackFile,
  directory: string,
  files: SourceFiles,
  secrets: SecretSources,
): Promise<LoadedAccess> {
  const { spec } = rackFile;
  const problems: LoadedAccess['problems'][number][] = [];
  const missing: string[] = [];
  if ((spec.egress ?? spec.registries?.hosts) === undefined) return { spec, problems, missing };
  const valueOf = await loadVariables(rackFile, directory, files, secrets);

  async function load<Access extends HostAccess>(access: Access, path: readonly string[]): Promise<Access> {
    const { password: variable, caFile } = access;
    const refuse = (key: string, message: string) => problems.push({ place: rackFile.place([...path, key]), message });
    const loaded: { password?: SecretText; ca?: SecretText } = {};
    if (variable !== undefined) {
      const value = valueOf(variable.slice(2, -1));
      if (!value && secrets.allowsMissing) missing.push(`${variable} is unset`);
      else if (!value)
        refuse('password', `uses ${variable}, which is unset or empty; set it in the environment or in variablesFile`);
      loaded.password = new SecretText(value || placeholder);
    }
    if (caFile !== undefined) {
      const text = await files.readText(resolve(directory, caFile));
      const certificates = certificatesIn(text ?? '');
      if (text === undefined) refuse('caFile', `file ${caFile} not found (paths are relative to the rack file)`);
      else if (certificates === undefined) refuse('caFile', `${caFile} must hold valid certificates in PEM form`);
      else loaded.ca = new SecretText(certificates);
    }
    return { ...access, loaded };
  }

  const egress = spec.egress && (await load(spec.egress, ['egress']));
  const hosts: Record<string, HostAccess> = {};
  for (const [name, host] of Object.entries(spec.registries?.hosts ?? {}))
    hosts[name] = await load(host, ['registries', 'hosts', name]);
  const registries = spec.registries?.hosts && { ...spec.registries, hosts };
  return { spec: { ...spec, ...(egress && { egress }), ...(registries && { registries }) }, problems, missing };
}

/** Returns only the certificates, so that a key in the same file reaches no machine. `undefined` if one is damaged. */
function certificatesIn(text: string): string | undefined {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----[^-]*(-----END CERTIFICATE-----)?/g);
  try {
    return blocks?.map((block) => new X509Certificate(block).toString()).join('');
  } catch {
    return undefined;
  }
}
