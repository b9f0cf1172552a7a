/** Whether a string has the form of a maintenance-mode certificate fingerprint: SHA-256 in base64. */
export const isFingerprint = (text: string): boolean => /^[A-Za-z0-9+/]{43}=$/.test(text);
