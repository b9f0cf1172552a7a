import { isFingerprint } from '../../core/values/fingerprint.ts';

/** Longer than any line in which Talos logs a fingerprint. */
const maxLineLength = 4_096;

/**
 * Matches only the line in which Talos logs its certificate. A hostname or domain from a rogue DHCP server is also
 * printed on the console, with its quotes escaped, and must not match.
 */
const issued = /^\[ *\d+\.\d+\] \[talos\] server certificate issued \{[^\r\n]*?"fingerprint": "([A-Za-z0-9+/=]{44})"/gm;

/**
 * Collects the certificate fingerprints that a machine in maintenance mode logs on its console, newest last. Corrupted
 * ones are ignored.
 */
export class ConsoleCertificates {
  readonly #seen = new Set<string>();
  #rest = '';

  /** Accepts console output in arbitrary chunks. */
  read(text: string): void {
    const known = this.#rest + text;
    for (const [, fingerprint = ''] of known.matchAll(issued))
      if (isFingerprint(fingerprint)) this.#seen.add(fingerprint);
    this.#rest = known.slice(-maxLineLength);
  }

  get all(): readonly string[] {
    return [...this.#seen];
  }
}
