import { join } from 'node:path';
import { z } from 'zod';
import { defineFault } from '../../core/fault.ts';
import type { World } from './world.ts';

interface Login {
  readonly user: string;
  readonly password: string;
}

const dockerLoginUnreadable = defineFault<{ path: string; why: string }>('bin/docker-login-unreadable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `Cannot read the registry login from ${path}: ${why}`,
  state: () => 'The registry was not contacted.',
  remedy: () => 'Run docker login again, or set RACKWRIGHT_REGISTRY_USER and RACKWRIGHT_REGISTRY_PASSWORD.',
});

const dockerConfig = z.object({
  auths: z.record(z.string(), z.object({ auth: z.string().optional() })).default({}),
  credsStore: z.string().optional(),
  credHelpers: z.record(z.string(), z.string()).default({}),
});

const helperResponse = z.object({ Username: z.string(), Secret: z.string() });

/**
 * Finds the login for the registry of an `oci://` URL: in the environment, or else where `docker login` stored it,
 * which may be a credential helper. Fault `bin/docker-login-unreadable`.
 */
export async function registryLogin(
  url: string,
  { env, files, runProgram }: Pick<World, 'env' | 'files' | 'runProgram'>,
): Promise<Login | undefined> {
  const [user, password] = [env['RACKWRIGHT_REGISTRY_USER'], env['RACKWRIGHT_REGISTRY_PASSWORD']];
  if (user !== undefined && password !== undefined) return { user, password };
  const path = join(env['DOCKER_CONFIG'] ?? join(env['HOME'] ?? '/root', '.docker'), 'config.json');
  const text = await files.readText(path);
  if (text === undefined) return undefined;
  const config = parseJson(dockerConfig, text);
  if (config === undefined) throw dockerLoginUnreadable({ path, why: 'it is not a valid Docker config' });

  const findEntry = <Value>(entries: Readonly<Record<string, Value>>) =>
    Object.entries(entries).find(([server]) => hostOf(server) === hostOf(url));
  const [stored, ownHelper] = [findEntry(config.auths), findEntry(config.credHelpers)];
  const [, name, secret] = /^([^:]*):(.*)$/s.exec(Buffer.from(stored?.[1].auth ?? '', 'base64').toString()) ?? [];
  if (ownHelper === undefined && name !== undefined && secret !== undefined) return { user: name, password: secret };
  const [server, helper] = ownHelper ?? [stored?.[0], config.credsStore];
  if (server === undefined || !helper) return undefined;

  let printed = '';
  const program = `docker-credential-${helper}`;
  const call = { argv: [program, 'get'], input: server, onOutput: (chunk: string) => void (printed += chunk) };
  const { exitCode } = await runProgram(call, AbortSignal.timeout(60_000));
  const response = exitCode === 0 ? parseJson(helperResponse, printed) : undefined;
  if (response !== undefined) return { user: response.Username, password: response.Secret };
  if (printed.includes('credentials not found')) return undefined;
  throw dockerLoginUnreadable({ path, why: `${program} failed or is not installed` });
}

/** Docker stores the login for docker.io as `https://index.docker.io/v1/`. */
const hostOf = (address: string): string =>
  address.replace(/^[a-z]+:\/\/|\/.*$/g, '').replace(/^index\.docker\.io$/, 'docker.io');

function parseJson<Value>(schema: z.ZodType<Value>, text: string): Value | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
