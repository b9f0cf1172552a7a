import { status } from '@grpc/grpc-js';
import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { supportedTalosMinors } from '../../../core/rack-spec/rack-spec.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { renderMachineConfig } from '../../config/render-machine-config.ts';
import { redactorFor } from '../../diff/redact-config.ts';
import { exampleRequest, exampleSpec } from '../../testing/example-request.ts';
import { dumpThrown, leakFinder } from '../../testing/find-leaks.ts';
import { smallSecrets } from '../../testing/small-secrets.ts';
import { trueRandom } from '../../testing/true-random.ts';
import { faultOfGrpc } from '../../wire/grpc-fault.ts';
import { createAdminKeys } from '../certificates/client-certificate.ts';
import { listCertificates } from '../certificates/list-certificates.ts';
import { checkTalosKeys } from '../check-talos-keys.ts';
import { checkSecrets } from '../secrets/check-secrets.ts';
import { createAgeIdentity, decryptSecrets, encryptSecrets } from '../secrets/encrypt-secrets.ts';
import { parseSecretsFile, renderSecretsFile } from '../secrets/secrets-file.ts';
import type { TalosSecrets } from '../secrets/talos-secrets.ts';
import { mergeTalosconfig } from './merge-talosconfig.ts';
import { parseKubeconfig } from './parse-kubeconfig.ts';
import { parseTalosconfig } from './parse-talosconfig.ts';
import { createAdminKubeconfig } from './render-kubeconfig.ts';
import { renderTalosconfig } from './render-talosconfig.ts';

const clock = new VirtualClock();
const ports = { clock, random: trueRandom };
const late = { now: () => new Date('2050-01-01T00:00:00Z') };

/** Corrupts a text the way an editor, a disk or a person might. */
const damage = fc.record({
  at: fc.nat(),
  length: fc.nat({ max: 400 }),
  by: fc.constantFrom('', ' ', '\n', ':', '- ', '[', '"', '\t', '&a ', '!!x '),
});
const damaged = (text: string, { at, length, by }: { at: number; length: number; by: string }) => {
  const from = at % text.length;
  return text.slice(0, from) + by + text.slice(from + length);
};

describe('no secret', () => {
  let secrets: TalosSecrets;
  let identity: string;
  let texts: Record<'secrets' | 'talosconfig' | 'kubeconfig', string>;
  let leaksIn: (text: string) => string[];
  beforeAll(async () => {
    [secrets, identity] = await Promise.all([smallSecrets(clock), createAgeIdentity()]);
    secrets = { ...secrets, clusterSecret: random(), secretboxEncryptionSecret: random() };
    const keys = await createAdminKeys(secrets, ports);
    texts = {
      secrets: renderSecretsFile(secrets),
      talosconfig: renderTalosconfig({ cluster: 'rack-1', endpoints: ['10.0.0.11'], keys }),
      kubeconfig: await createAdminKubeconfig(secrets, { cluster: 'rack-1', endpoint: 'https://x:6443' }, ports),
    };
    leaksIn = leakFinder(secrets, { identity, clientKey: keys.key });
  });
  const random = () => Buffer.from(trueRandom.bytes(32)).toString('base64');
  /** Returns everything that the operator could see of a failure. */
  const shownOf = (attempt: () => unknown): string => {
    try {
      attempt();
      return '';
    } catch (thrown) {
      return dumpThrown(thrown);
    }
  };

  it('is missed by the leak finder', () => {
    expect(leaksIn(texts.secrets)).toHaveLength(9);
    expect(leaksIn(texts.talosconfig)).toEqual(['clientKey']);
    expect(leaksIn(secrets.osCa.crt + secrets.kubernetesCa.crt)).toEqual([]);
    expect(leaksIn(`unknown token ${secrets.trustdToken.slice(0, 18)}`)).toEqual(['trustdToken']);
  });

  it('appears in errors about a corrupted secrets file, talosconfig or kubeconfig', () => {
    const readers: [text: string, read: (text: string) => unknown][] = [
      [texts.secrets, (text) => checkSecrets(parseSecretsFile(text), late)],
      [texts.secrets, (text) => checkSecrets(parseSecretsFile(text), clock)],
      [
        texts.talosconfig,
        (text) => parseTalosconfig(text).contexts.map(({ keys }) => keys && checkTalosKeys(keys, late, secrets)),
      ],
      [
        texts.talosconfig,
        (text) => mergeTalosconfig(text, { cluster: 'x', endpoints: [], keys: { ca: '', cert: '', key: '' } }),
      ],
      [texts.kubeconfig, (text) => listCertificates({ kubeconfig: parseKubeconfig(text) }, clock)],
    ];
    for (const [text, read] of readers) {
      let refused = 0;
      fc.assert(
        fc.property(damage, (how) => {
          const shown = shownOf(() => read(damaged(text, how)));
          if (shown !== '') refused += 1;
          expect(leaksIn(shown)).toEqual([]);
        }),
        { numRuns: 200 },
      );
      expect(refused).toBeGreaterThan(10);
    }
  });

  it('appears in a list of certificates', () => {
    const talosconfig = parseTalosconfig(texts.talosconfig);
    const list = listCertificates({ secrets, talosconfig, kubeconfig: parseKubeconfig(texts.kubeconfig) }, clock);
    expect(list).toHaveLength(8);
    expect(leaksIn(dumpThrown(list))).toEqual([]);
  });

  it('appears in encrypted secrets or in a decryption error', async () => {
    const encrypted = await encryptSecrets(texts.secrets, identity);
    expect(leaksIn(encrypted)).toEqual([]);
    const other = await createAgeIdentity();
    const attempts: [sealed: string, identity: string][] = [
      [encrypted, other],
      [encrypted.slice(0, -90), identity],
      [texts.secrets, identity],
      [encrypted, `${identity}x`],
    ];
    for (const attempt of attempts) {
      const thrown: unknown = await decryptSecrets(...attempt).catch((reason: unknown) => reason);
      expect(thrown).toMatchObject({ code: 'talos/secrets-locked' });
      expect(leaksIn(dumpThrown(thrown))).toEqual([]);
    }
  });

  it.each(
    supportedTalosMinors.flatMap((minor) =>
      (['controlplane', 'worker'] as const).map((role) => [minor, role] as const),
    ),
  )('appears in a redacted message about the Talos %s config of a %s', (minor, role) => {
    const config = renderMachineConfig({ ...exampleRequest(role, exampleSpec({ talos: `${minor}.0` })), secrets });
    expect(leaksIn(config).length).toBeGreaterThan(2);
    const redact = redactorFor(config);
    const quotes = [config, JSON.stringify(config), config.replaceAll('\n', '\n\t> '), ...config.split('\n')];
    for (const details of [...quotes, ...quotes.map((quote) => quote.trim())]) {
      const fault = faultOfGrpc(
        { code: status.INVALID_ARGUMENT, details },
        { at: 'x:50000', call: 'ApplyConfiguration', redact },
      );
      expect(leaksIn(dumpThrown(fault))).toEqual([]);
    }
    expect(redact('hostname: node-1, address 10.0.0.11')).toBe('hostname: node-1, address 10.0.0.11');
  });

  it('of a CA appears in a worker config', () => {
    for (const minor of supportedTalosMinors) {
      const config = renderMachineConfig({
        ...exampleRequest('worker', exampleSpec({ talos: `${minor}.0` })),
        secrets,
      });
      expect(leaksIn(config).sort(), minor).toEqual(['bootstrapToken', 'clusterSecret', 'trustdToken']);
    }
  });
});
