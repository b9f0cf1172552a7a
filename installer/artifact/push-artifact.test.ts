import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import type { HttpDownloadCall, OpenHttp } from '../../core/ports.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { encodeArtifact } from './encode-artifact.ts';
import { pushArtifact } from './push-artifact.ts';

const artifact = await encodeArtifact(new Map([['a.yaml', Buffer.from('a')]]));
const target = {
  url: 'oci://registry.lab/fleet',
  tag: 'main',
  insecure: false,
  prune: false,
  login: { user: 'a', password: 'b' },
};

/** Pushes to a registry that accepts everything and stores nothing. */
function pushTo({ challenge = 'Basic', location = '/upload', holds = '', options = {} }) {
  const calls: HttpDownloadCall[] = [];
  const open: OpenHttp = async (call) => {
    const statuses = { GET: holds === '' ? 404 : 200, HEAD: 405, POST: 202, PUT: 201, PATCH: 405, DELETE: 405 };
    const status = calls.push(call) === 1 ? 401 : statuses[call.method];
    return { status, headers: { 'www-authenticate': challenge, location }, body: Readable.from([Buffer.from(holds)]) };
  };
  return { calls, pushed: pushArtifact(artifact, { ...target, ...options }, open, new AbortController().signal) };
}

describe('pushArtifact', () => {
  it('fails if the push was accepted but the tag does not point to it', async () => {
    await expect(pushTo({}).pushed).rejects.toThrow(mentions('oci://registry.lab/fleet', 'main'));
  });

  it('does not overwrite what another tool has pushed', async () => {
    const { pushed, calls } = pushTo({ holds: '{"config":{"digest":"sha256:1"}}' });
    await expect(pushed).rejects.toMatchObject({ code: 'installer/push-takes-away' });
    expect(calls.filter(({ method }) => method !== 'GET')).toEqual([]);
  });

  it('does not remove Kube-OVN, even with prune, unless the network may be replaced', async () => {
    const paths = ['cilium', 'kube-ovn'].map((id) => `lab/platform/${id}/kustomization.yaml`);
    const holds = JSON.stringify({ config: { digest: 'sha256:1' }, paths });
    const refused = pushTo({ holds, options: { prune: true } });
    await expect(refused.pushed).rejects.toMatchObject({ code: 'cluster/network-change' });
    expect(refused.calls.filter(({ method }) => method !== 'GET')).toEqual([]);
    const allowed = pushTo({ holds, options: { prune: true, replaceNetwork: true } });
    await allowed.pushed.catch(() => undefined);
    expect(allowed.calls.map(({ method }) => method)).toContain('PUT');
  });

  it('sends no password without TLS', async () => {
    const { pushed, calls } = pushTo({ challenge: 'Bearer realm="http://tokens.lab/"' });
    await expect(pushed).rejects.toThrow(mentions('http://tokens.lab', 'TLS'));
    expect(calls).toHaveLength(1);
  });

  it('does not send the credentials to an upload host other than the registry', async () => {
    const { pushed, calls } = pushTo({ location: 'https://store.lab/upload' });
    await pushed.catch(() => undefined);
    const elsewhere = calls.filter(({ url }) => url.startsWith('https://store.lab/'));
    expect(elsewhere.map(({ headers }) => headers?.['authorization'])).toEqual([undefined, undefined]);
  });
});
