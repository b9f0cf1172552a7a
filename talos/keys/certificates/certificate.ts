import 'reflect-metadata';
import type { webcrypto } from 'node:crypto';
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  type Extension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
} from '@peculiar/x509';
import type { Clock, Random } from '../../../core/ports.ts';
import { type Millis, millis, minutes } from '../../../core/values/millis.ts';
import { caExpired, caNotYetValid } from './pki-faults.ts';
import { createKeyPair, encodePrivateKey, importSigningKey, type KeyKind, keyKindOf } from './private-key.ts';

/** A certificate and its private key, both PEM with a final newline. */
export interface CertificateAndKey {
  readonly crt: string;
  readonly key: string;
}

interface Ports {
  readonly clock: Pick<Clock, 'now'>;
  readonly random: Random;
}

const hour = 3_600_000;
/** Ten years of 365 days, the CA lifetime that Talos uses. */
const caLifetimeHours = 87_600;

/** Creates a CA. Without an organization its subject is empty, like the aggregator CA that Talos generates. */
export async function createCa(
  { kind, organization }: { kind: Exclude<KeyKind, 'rsa-4096'>; organization?: string },
  ports: Ports,
): Promise<CertificateAndKey> {
  const pair = await createKeyPair(kind);
  const key = encodePrivateKey(pair.privateKey);
  const subject = organization === undefined ? [] : [{ O: [organization] }];
  const extensions = [
    new KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyCertSign, true),
    new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth, ExtendedKeyUsage.clientAuth]),
    new BasicConstraintsExtension(true, undefined, true),
    new SubjectKeyIdentifierExtension(hex(ports.random.bytes(20))),
  ];
  return issue(
    { pair, key, subject, issuer: subject, signer: key, hours: caLifetimeHours, backdated: millis(0), extensions },
    ports,
  );
}

export interface LeafRequest {
  readonly authority: CertificateAndKey;
  /** Algorithm of the new key. Defaults to that of the CA. */
  readonly kind?: KeyKind;
  readonly organizations?: readonly string[];
  readonly commonName?: string;
  readonly usage: 'client' | 'server';
  /** IP SANs of a server certificate. */
  readonly addresses?: readonly string[];
  /** Lifetime, counted from now. */
  readonly hours: number;
  /** Adds the key encipherment usage, as in Kubernetes certificates. */
  readonly keyEncipherment?: true;
  /** How far to backdate `notBefore`, for peers whose clocks are behind. */
  readonly backdated?: Millis;
}

/** Clock skew that is harmless for a certificate that is valid for hours. */
const maxClockSkew: Millis = minutes(5);

/** Checks that the CA is valid at the current time. Throws the faults listed for `createLeaf`. */
function assertCaValidNow({ notBefore, notAfter, subject }: X509Certificate, { clock }: Pick<Ports, 'clock'>): void {
  const now = clock.now();
  if (now.getTime() + maxClockSkew < notBefore.getTime())
    throw caNotYetValid({ now: now.toISOString(), begins: notBefore.toISOString() });
  if (now >= notAfter) throw caExpired({ authority: subject, since: notAfter.toISOString() });
}

/**
 * Issues a certificate for a new key, with a single usage, because Talos rejects client certificates that have both.
 * Throws `talos/authority-not-begun` if the clock is behind the CA, and `talos/authority-expired`.
 */
export async function createLeaf(request: LeafRequest, ports: Ports): Promise<CertificateAndKey> {
  const authority = new X509Certificate(request.authority.crt);
  assertCaValidNow(authority, ports);
  const pair = await createKeyPair(request.kind ?? keyKindOf(request.authority.key));
  const subject = [
    ...(request.organizations === undefined ? [] : [{ O: [...request.organizations] }]),
    ...(request.commonName === undefined ? [] : [{ CN: [request.commonName] }]),
  ];
  const names = (request.addresses ?? []).map((value) => ({ type: 'ip' as const, value }));
  const keyId = authority.getExtension(SubjectKeyIdentifierExtension)?.keyId;
  const extensions = [
    request.keyEncipherment
      ? new KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyEncipherment, true)
      : new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
    new ExtendedKeyUsageExtension([ExtendedKeyUsage[request.usage === 'client' ? 'clientAuth' : 'serverAuth']]),
    ...(keyId === undefined ? [] : [new AuthorityKeyIdentifierExtension(keyId)]),
    ...(names.length === 0 ? [] : [new SubjectAlternativeNameExtension(names)]),
  ];
  return issue(
    {
      pair,
      key: encodePrivateKey(pair.privateKey),
      subject,
      issuer: authority.subjectName.toJSON(),
      signer: request.authority.key,
      hours: request.hours,
      backdated: request.backdated ?? millis(0),
      extensions,
    },
    ports,
  );
}

type Name = Record<string, string[]>[];

async function issue(
  request: {
    pair: webcrypto.CryptoKeyPair;
    key: string;
    subject: Name;
    issuer: Name;
    signer: string;
    hours: number;
    backdated: Millis;
    extensions: Extension[];
  },
  { clock, random }: Ports,
): Promise<CertificateAndKey> {
  const signer = importSigningKey(request.signer);
  const now = clock.now();
  const notBefore = structuredClone(now);
  notBefore.setTime(now.getTime() - request.backdated);
  const notAfter = structuredClone(now);
  notAfter.setTime(now.getTime() + request.hours * hour);
  const certificate = await X509CertificateGenerator.create({
    serialNumber: positiveSerial(random),
    subject: request.subject,
    issuer: request.issuer,
    notBefore,
    notAfter,
    publicKey: request.pair.publicKey,
    signingKey: signer.key,
    signingAlgorithm: signer.algorithm,
    extensions: request.extensions,
  });
  return { crt: `${certificate.toString('pem')}\n`, key: request.key };
}

/** RFC 5280 4.1.2.2: a positive number of at most 20 octets. */
function positiveSerial(random: Random): string {
  const bytes = Uint8Array.from(random.bytes(16));
  bytes[0] = ((bytes[0] ?? 0) & 0x3f) | 0x40;
  return hex(bytes);
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
