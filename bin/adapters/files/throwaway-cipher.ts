import { createCipheriv, randomBytes } from 'node:crypto';

const blockBytes = 16;

/**
 * Returns AES-256-CTR under a new key that exists only in memory. One function encrypts and decrypts, at any offset of
 * a file. Each offset may be written only once.
 */
export function throwawayCipher(): (bytes: Uint8Array, offsetBytes: number) => Uint8Array {
  const key = randomBytes(32);
  return (bytes, offsetBytes) => {
    const counter = Buffer.alloc(blockBytes);
    counter.writeBigUInt64BE(BigInt(Math.floor(offsetBytes / blockBytes)), 8);
    const cipher = createCipheriv('aes-256-ctr', key, counter);
    cipher.update(Buffer.alloc(offsetBytes % blockBytes));
    return cipher.update(bytes);
  };
}
