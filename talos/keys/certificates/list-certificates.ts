import type { Clock } from '../../../core/ports.ts';
import type { KubeconfigCertificate } from '../client-files/parse-kubeconfig.ts';
import type { Talosconfig } from '../client-files/parse-talosconfig.ts';
import { type CaCertificates, caDisplayNames, readCertificate } from '../secrets/check-secrets.ts';
import { splitPem } from './split-pem.ts';

export interface ListedCertificate {
  /** Display name. */
  readonly name: string;
  readonly subject: string;
  readonly notAfter: Date;
  /** Whole days; negative once it has expired. */
  readonly daysLeft: number;
}

/** The places that hold a cluster's certificates. All are optional. */
export interface CertificateSources {
  readonly secrets?: CaCertificates;
  readonly talosconfig?: Talosconfig;
  readonly kubeconfig?: readonly KubeconfigCertificate[];
}

const dayMs = 86_400_000;

/** Lists every readable certificate, soonest expiry first. */
export function listCertificates(sources: CertificateSources, clock: Pick<Clock, 'now'>): ListedCertificate[] {
  const now = clock.now().getTime();
  const listed = namedIn(sources).flatMap(([name, pem]) =>
    splitPem(pem).flatMap((one): ListedCertificate[] => {
      const certificate = readCertificate(one);
      if (certificate === undefined) return [];
      const notAfter = certificate.validToDate;
      const daysLeft = Math.floor((notAfter.getTime() - now) / dayMs);
      return [{ name, subject: (certificate.subject || '(empty)').replaceAll('\n', ', '), notAfter, daysLeft }];
    }),
  );
  return listed.sort((a, b) => a.notAfter.getTime() - b.notAfter.getTime());
}

/**
 * Lists the certificates that cannot be parsed, whose expiry is therefore unknown. Uses the same names as
 * `listCertificates`.
 */
export const unreadableCertificates = (sources: CertificateSources): string[] =>
  namedIn(sources)
    .filter(([, pem]) => {
      const certificates = splitPem(pem);
      return certificates.length === 0 ? pem !== '' : certificates.some((one) => readCertificate(one) === undefined);
    })
    .map(([name]) => name);

/** `pem` is empty for a user without a certificate. */
type Named = readonly [name: string, pem: string];

const namedIn = ({ secrets, talosconfig, kubeconfig = [] }: CertificateSources): Named[] => [
  ...secretsCertificates(secrets),
  ...talosconfigCertificates(talosconfig),
  ...kubeconfig.map(({ of, pem }): Named => [`kubeconfig: ${of}`, pem]),
];

const secretsCertificates = (secrets: CaCertificates | undefined): Named[] =>
  secrets === undefined
    ? []
    : Object.entries(caDisplayNames).map(([key, name]) => [
        `secrets: authority ${name}`,
        secrets[key as keyof typeof caDisplayNames].crt,
      ]);

const talosconfigCertificates = (talosconfig: Talosconfig | undefined): Named[] =>
  talosconfig?.contexts.flatMap(({ name, keys }): Named[] =>
    keys === undefined
      ? []
      : [
          [`talosconfig: authority of context ${name}`, keys.ca],
          [`talosconfig: client of context ${name}`, keys.cert],
        ],
  ) ?? [];
