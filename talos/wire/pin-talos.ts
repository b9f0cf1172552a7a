import { hostAndPort, type TalosTarget } from './open-channel.ts';
import { probeCertificate } from './probe-certificate.ts';
import type { ProbeOptions } from './probe-tls.ts';
import { talosFingerprintMismatch } from './talos-faults.ts';

/**
 * Fetches the certificate of a machine in maintenance mode and checks its fingerprint. Pass the result to
 * `connectTalos` as `pinned`; every connection then reaches that machine or fails with `talos/foreign-certificate`. The
 * machine generates a new key, and so a new fingerprint, when its address changes, when its clock is set, and twice a
 * day. Throws `talos/fingerprint-mismatch` and `talos/unreachable`.
 */
export async function pinTalos(
  target: Pick<TalosTarget, 'address' | 'port'>,
  expected: string,
  options: ProbeOptions = {},
): Promise<string> {
  const { fingerprint, pem } = await probeCertificate(target, options);
  if (fingerprint !== expected) {
    throw talosFingerprintMismatch({ at: hostAndPort(target), expected, found: fingerprint });
  }
  return pem;
}
