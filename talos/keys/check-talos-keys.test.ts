import { beforeAll, describe, expect, it } from 'vitest';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { smallSecrets } from '../testing/small-secrets.ts';
import { trueRandom } from '../testing/true-random.ts';
import { createLeaf } from './certificates/certificate.ts';
import { createClientKeys } from './certificates/client-certificate.ts';
import { checkTalosKeys } from './check-talos-keys.ts';
import type { TalosSecrets } from './secrets/talos-secrets.ts';
import type { TalosKeys } from './talos-keys.ts';

const clock = new VirtualClock();
const ports = { clock, random: trueRandom };
const at = (text: string) => ({ now: () => new Date(text) });

describe('checkTalosKeys', () => {
  let secrets: TalosSecrets;
  let other: TalosSecrets;
  let keys: TalosKeys;
  beforeAll(async () => {
    [secrets, other] = await Promise.all([smallSecrets(clock), smallSecrets(clock)]);
    keys = await createClientKeys(secrets, { roles: ['os:reader'], hours: 24 }, ports);
  });
  const refused = (change: Partial<TalosKeys>) =>
    expect(() => checkTalosKeys({ ...keys, ...change }, clock)).toThrow(
      expect.objectContaining({
        code: 'talos/client-certificate-unusable',
        message: expect.not.stringContaining('CANARY') as string,
      }),
    );

  it('accepts a certificate only within its validity period', () => {
    expect(() => checkTalosKeys(keys, clock, secrets)).not.toThrow();
    expect(() => checkTalosKeys(keys, at('2026-01-01T23:59:49Z'))).not.toThrow();
    expect(() => checkTalosKeys(keys, at('2026-01-02T00:00:00Z'))).toThrow(
      expect.objectContaining({
        code: 'talos/client-certificate-expired',
        kind: 'operator',
        message: mentioning('Jan  1 23:59:50 2026'),
      }),
    );
    expect(() => checkTalosKeys(keys, at('2025-12-31T00:00:00Z'))).toThrow(mentions('Dec 31 23:59:50 2025'));
  });

  it('accepts a bundle of two CAs during a rotation', () => {
    expect(() => checkTalosKeys({ ...keys, ca: other.osCa.crt + secrets.osCa.crt }, clock)).not.toThrow();
  });

  it('reports credentials from another cluster', () => {
    expect(() => checkTalosKeys(keys, clock, other)).toThrow(
      expect.objectContaining({ code: 'talos/other-cluster-keys' }),
    );
  });

  it('rejects the wrong CA, a mismatched key and unparsable input', () => {
    refused({ ca: other.osCa.crt });
    refused({ ca: 'CANARY' });
    refused({ key: other.osCa.key });
    refused({ key: 'CANARY' });
    refused({ cert: 'CANARY' });
  });

  it('rejects a server certificate, as Talos does', async () => {
    const server = await createLeaf({ authority: secrets.osCa, usage: 'server', hours: 1 }, ports);
    refused({ cert: server.crt, key: server.key });
  });
});
