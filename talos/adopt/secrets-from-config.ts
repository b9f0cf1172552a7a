import { stringify } from 'yaml';
import { readTexts } from '../config/patches/read-settings.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { encodePem } from '../keys/certificates/pem-base64.ts';
import { parseSecretsFile } from '../keys/secrets/secrets-file.ts';
import type { TalosSecrets } from '../keys/secrets/talos-secrets.ts';

/** Reads the cluster secrets from a control plane's config, in any layout. Throws `talos/secrets-invalid`. */
export function secretsFromConfig(config: string): TalosSecrets {
  const { documents } = parseDocuments(config);
  const first = (...places: string[]): string | undefined => readTexts(documents, places)[0];
  const pem = (main: string, own: string) => {
    const plain = first(own);
    return plain === undefined ? first(main) : encodePem(plain);
  };
  const authority = (main: string, kind: string) => ({
    crt: pem(`${main}.crt`, `${kind}:issuingCA.cert`),
    key: pem(`${main}.key`, `${kind}:issuingCA.key`),
  });
  const encryptionKey = (provider: string) =>
    first(
      `cluster.${provider}EncryptionSecret`,
      `KubeEtcdEncryptionConfig:config.resources.providers.${provider}.keys.secret`,
    );
  const secretbox = encryptionKey('secretbox');
  return parseSecretsFile(
    stringify({
      cluster: {
        id: first('cluster.id', 'DiscoveryIdentityConfig:clusterID'),
        secret: first('cluster.secret', 'DiscoveryIdentityConfig:clusterSecret'),
      },
      secrets: {
        bootstraptoken: first('cluster.token'),
        // The bundle holds one key. Any others stay in the patches.
        ...(secretbox === undefined
          ? { aescbcencryptionsecret: encryptionKey('aescbc') }
          : { secretboxencryptionsecret: secretbox }),
      },
      trustdinfo: { token: first('machine.token') },
      certs: {
        etcd: authority('cluster.etcd.ca', 'EtcdCAConfig'),
        k8s: authority('cluster.ca', 'KubeAPIServerCAConfig'),
        k8saggregator: authority('cluster.aggregatorCA', 'KubeAggregatorCAConfig'),
        k8sserviceaccount: { key: pem('cluster.serviceAccount.key', 'KubeServiceAccountConfig:issuer.privateKey') },
        os: { crt: first('machine.ca.crt'), key: first('machine.ca.key') },
      },
    }),
  );
}
