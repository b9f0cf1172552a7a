import type { CertificateAndKey } from '../certificates/certificate.ts';

/** The cluster's PKI and tokens, shared by its machines. Stored only in one encrypted file. */
export interface TalosSecrets {
  /** URL-safe base64 of 32 bytes. */
  readonly clusterId: string;
  /** Base64 of 32 bytes. */
  readonly clusterSecret: string;
  /** The token with which a kubelet requests its first certificate: `[a-z0-9]{6}.[a-z0-9]{16}`. */
  readonly bootstrapToken: string;
  /** Encrypts Kubernetes Secrets in etcd; base64 of 32 bytes. Exactly one of the two encryption secrets is set. */
  readonly secretboxEncryptionSecret?: string;
  /** The equivalent for clusters created before Talos 1.3, whose etcd data cannot be decrypted without it. */
  readonly aescbcEncryptionSecret?: string;
  /**
   * The token with which a worker requests its Talos certificate from a control plane. Same format as `bootstrapToken`.
   */
  readonly trustdToken: string;
  readonly etcdCa: CertificateAndKey;
  readonly kubernetesCa: CertificateAndKey;
  readonly aggregatorCa: CertificateAndKey;
  /** Signs service account tokens; PEM. */
  readonly serviceAccountKey: string;
  /** The Talos API CA. Its key grants admin access to every machine. */
  readonly osCa: CertificateAndKey;
}
