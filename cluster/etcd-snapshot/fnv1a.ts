/** 64-bit FNV-1a (draft-eastlake-fnv), the checksum of bbolt meta pages. */
export const fnv1a = (bytes: Uint8Array): bigint =>
  bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100_0000_01b3n), 0xcbf2_9ce4_8422_2325n);
