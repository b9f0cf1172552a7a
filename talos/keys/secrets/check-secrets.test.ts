import { beforeAll, describe, expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { smallSecrets } from '../../testing/small-secrets.ts';
import { trueRandom } from '../../testing/true-random.ts';
import { createLeaf } from '../certificates/certificate.ts';
import { checkSecrets } from './check-secrets.ts';
import type { TalosSecrets } from './talos-secrets.ts';

const clock = new VirtualClock();
const after = (years: number) => ({ now: () => new Date(Date.UTC(2026 + years, 0, 1)) });

describe('checkSecrets', () => {
  let secrets: TalosSecrets;
  let other: TalosSecrets;
  beforeAll(async () => {
    [secrets, other] = await Promise.all([smallSecrets(clock), smallSecrets(clock)]);
  });
  const refused = (change: Partial<TalosSecrets>, key: string) =>
    expect(() => checkSecrets({ ...secrets, ...change }, clock)).toThrow(
      expect.objectContaining({ code: 'talos/authority-unusable', message: mentioning(key) }),
    );

  it('accepts matching keys and certificates until a CA expires', () => {
    expect(() => checkSecrets(secrets, clock)).not.toThrow();
    expect(() => checkSecrets(secrets, after(9))).not.toThrow();
    expect(() => checkSecrets(secrets, after(10))).toThrow(
      expect.objectContaining({ code: 'talos/authority-expired', kind: 'operator' }),
    );
  });

  it('rejects a certificate from another cluster for each of the four CAs', () => {
    const keys = {
      osCa: 'certs.os',
      kubernetesCa: 'certs.k8s',
      etcdCa: 'certs.etcd',
      aggregatorCa: 'certs.k8saggregator',
    };
    for (const name of ['osCa', 'kubernetesCa', 'etcdCa', 'aggregatorCa'] as const) {
      refused({ [name]: { crt: other[name].crt, key: secrets[name].key } }, keys[name]);
    }
    refused({ osCa: { crt: secrets.osCa.crt, key: secrets.etcdCa.key } }, 'certs.os');
  });

  it('rejects unparsable input and a certificate that is not a CA', async () => {
    refused({ osCa: { ...secrets.osCa, crt: 'CANARY' } }, 'certs.os');
    refused({ etcdCa: { ...secrets.etcdCa, key: 'CANARY' } }, 'certs.etcd');
    refused({ serviceAccountKey: 'CANARY' }, 'certs.k8sserviceaccount');
    const leaf = await createLeaf(
      { authority: secrets.osCa, usage: 'client', hours: 1 },
      { clock, random: trueRandom },
    );
    refused({ osCa: leaf }, 'certs.os');
  });
});
