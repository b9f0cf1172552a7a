import { describe, expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { smallSecrets } from '../../testing/small-secrets.ts';
import { trueRandom } from '../../testing/true-random.ts';
import { parseKubeconfig } from '../client-files/parse-kubeconfig.ts';
import { parseTalosconfig } from '../client-files/parse-talosconfig.ts';
import { createAdminKubeconfig } from '../client-files/render-kubeconfig.ts';
import { renderTalosconfig } from '../client-files/render-talosconfig.ts';
import { createClientKeys } from './client-certificate.ts';
import { listCertificates, unreadableCertificates } from './list-certificates.ts';

const clock = new VirtualClock();
const ports = { clock, random: trueRandom };

describe('listCertificates', () => {
  it('lists every certificate with its remaining days, soonest expiry first', async () => {
    const secrets = await smallSecrets(clock);
    const keys = await createClientKeys(secrets, { roles: ['os:operator', 'os:admin'], hours: 36 }, ports);
    const kubeconfig = await createAdminKubeconfig(secrets, { cluster: 'rack-1', endpoint: 'https://x:6443' }, ports);
    const talosconfig = parseTalosconfig(renderTalosconfig({ cluster: 'rack-1', endpoints: [], keys }));
    const sources = { secrets, talosconfig, kubeconfig: parseKubeconfig(kubeconfig) };
    expect(listCertificates(sources, clock).map(({ name, subject, daysLeft }) => [name, subject, daysLeft])).toEqual([
      [mentioning('talosconfig', 'rack-1'), 'O=os:admin + O=os:operator', 1],
      [mentioning('kubeconfig', 'admin@rack-1'), 'O=system:masters, CN=admin', 365],
      [mentioning('certs.os'), 'O=talos', 3650],
      [mentioning('certs.k8s'), 'O=kubernetes', 3650],
      [mentioning('certs.etcd'), 'O=etcd', 3650],
      [mentioning('certs.k8saggregator'), '(empty)', 3650],
      [mentioning('talosconfig', 'rack-1'), 'O=talos', 3650],
      [mentioning('kubeconfig', 'rack-1'), 'O=kubernetes', 3650],
    ]);
    const later = { now: () => new Date('2026-01-02T12:00:01Z') };
    expect(listCertificates({ talosconfig }, later)[0]).toMatchObject({ daysLeft: -1 });
  });

  it('lists each CA of a bundle and skips users without a certificate', async () => {
    const [one, two] = await Promise.all([smallSecrets(clock), smallSecrets(clock)]);
    const ca = Buffer.from(one.kubernetesCa.crt + two.kubernetesCa.crt).toString('base64');
    const kubeconfig = `clusters: [{name: a, cluster: {certificate-authority-data: ${ca}}}]\nusers: [{name: u, user: {token: x}}]\n`;
    expect(listCertificates({ kubeconfig: parseKubeconfig(kubeconfig) }, clock)).toHaveLength(2);
  });

  it('reports unreadable certificates by name', () => {
    const base64 = (text: string) => Buffer.from(text).toString('base64');
    const broken = base64('-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n');
    const user = (name: string, data: string) => `{name: ${name}, user: {client-certificate-data: ${data}}}`;
    const users = [user('cut', broken), user('other', base64('no PEM')), '{name: token, user: {token: x}}'];
    const kubeconfig = `clusters: []\nusers: [${users.join(', ')}]\n`;
    expect(listCertificates({ kubeconfig: parseKubeconfig(kubeconfig) }, clock)).toEqual([]);
    expect(unreadableCertificates({ kubeconfig: parseKubeconfig(kubeconfig) })).toEqual([
      mentioning('kubeconfig', 'cut'),
      mentioning('kubeconfig', 'other'),
    ]);
  });

  it('rejects an invalid kubeconfig', () => {
    expect(() => parseKubeconfig('clusters: CANARY')).toThrow(
      expect.objectContaining({ code: 'talos/kubeconfig-invalid' }),
    );
  });
});
