import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { hangLimit } from '../../runner/hang-limit.ts';
import { freePorts } from '../free-ports.ts';
import { startProcess } from '../kube-apiserver/start-control-plane.ts';

export const login = { user: 'operator', password: 'right horse' };
const bcrypt = '$2b$04$ATgU4.LbYeJeDlFgoCYFq.KIDaWQFEy/Gl87E/bk3x16VkUaWuXXG';

/**
 * Starts the CNCF Distribution registry and returns its HOST:PORT. It requires `login`, or a token from `tokens.from`.
 */
export async function startRegistry(opened: AsyncDisposableStack, tokens?: { from: string }): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-registry-'));
  opened.defer(() => rm(folder, { recursive: true }));
  const host = `127.0.0.1:${String((await freePorts(1))[0])}`;
  const auth =
    tokens === undefined
      ? { htpasswd: { realm: 'lab', path: 'users' } }
      : { silly: { realm: tokens.from, service: 'lab' } };
  const config = { version: '0.1', storage: { filesystem: { rootdirectory: folder } }, http: { addr: host }, auth };
  await writeFile(join(folder, 'users'), `${login.user}:${bcrypt}\n`);
  await writeFile(join(folder, 'config.yml'), JSON.stringify(config));
  opened.defer(startProcess('docker-registry', ['serve', 'config.yml'], folder));
  await vi.waitFor(() => fetch(`http://${host}/`), { timeout: hangLimit });
  return host;
}

/** `login` as the Secret `registry` for Flux, with its namespace. */
export const loginSecret = (host: string) => [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'flux-system' } },
  {
    ...{ apiVersion: 'v1', kind: 'Secret', type: 'kubernetes.io/dockerconfigjson' },
    metadata: { name: 'registry', namespace: 'flux-system' },
    stringData: {
      '.dockerconfigjson': JSON.stringify({ auths: { [host]: { username: login.user, password: login.password } } }),
    },
  },
];
