import { describe, expect, it } from 'vitest';
import { renderMachineConfig } from '../config/render-machine-config.ts';
import { exampleRequest } from '../testing/example-request.ts';
import { fakeSecrets } from '../testing/fake-secrets.ts';
import { redactorFor } from './redact-config.ts';

describe('redactorFor', () => {
  it('redacts every secret from a text that quotes the whole config', () => {
    const config = renderMachineConfig(exampleRequest('controlplane'));
    const quoted = redactorFor(config)(`error in: ${config}`);
    const keys = [fakeSecrets.osCa, fakeSecrets.etcdCa, fakeSecrets.kubernetesCa, fakeSecrets.aggregatorCa];
    const secrets = [
      fakeSecrets.trustdToken,
      fakeSecrets.bootstrapToken,
      fakeSecrets.clusterSecret,
      fakeSecrets.secretboxEncryptionSecret,
      ...[...keys.map(({ key }) => key), fakeSecrets.serviceAccountKey].map((pem) =>
        Buffer.from(pem).toString('base64'),
      ),
    ];
    for (const secret of secrets) {
      expect(config).toContain(secret);
      expect(quoted).not.toContain(secret);
    }
    expect(quoted).toContain('hostname: node-1');
  });

  it('redacts the secrets of every document, including those inside URLs', () => {
    const config = [
      'kind: WireguardConfig\nprivateKey: CANARY-1=\npeers:\n  - publicKey: public=\n    presharedKey: CANARY-2=\n',
      'kind: VolumeConfig\nencryption:\n  keys:\n    - slot: 0\n      static:\n        passphrase: CANARY-3\n',
      'kind: RegistryAuthConfig\nusername: me\npassword: CANARY-4\nidentityToken: CANARY-5\nauth: CANARY-6\n',
      'kind: SideroLinkConfig\napiUrl: grpc://10.0.0.1:8081?jointoken=CANARY-7&x=y\nuniqueToken: CANARY-8\n',
      'kind: DiscoveryIdentityConfig\nclusterSecret: CANARY-9\n',
    ].join('---\n');
    const redacted = redactorFor(config)(config);
    expect(redacted).not.toContain('CANARY');
    for (const open of ['publicKey: public=', 'username: me', 'grpc://10.0.0.1:8081', 'slot: 0']) {
      expect(redacted).toContain(open);
    }
  });

  it('redacts variables, arguments and files, which may contain secrets', () => {
    const config = [
      'apiVersion: v1alpha1\nkind: EnvironmentConfig\nvariables:\n  TOKEN_OF_OTHERS: CANARY-variable\n  DEBUG: "1"\n',
      'apiVersion: v1alpha1\nkind: ExtensionServiceConfig\nname: x\nconfigFiles:\n  - content: "pw=CANARY-content"\n    mountPath: /etc/x\n',
      'version: v1alpha1\nmachine:\n  sysctls:\n    kernel.x: CANARY-sysctl\n  network:\n    hostname: node-1\n',
    ].join('---\n');
    const redacted = redactorFor(config)(config);
    expect(redacted).not.toContain('CANARY');
    for (const open of ['TOKEN_OF_OTHERS', 'DEBUG: "1"', 'mountPath: /etc/x', 'hostname: node-1']) {
      expect(redacted).toContain(open);
    }
  });

  it('redacts the kubeconfigs, volume files and cloud-init data of Talos 1.15', () => {
    const config = [
      'apiVersion: v1alpha1\nkind: KubeAuthorizerConfig\nname: w\ntype: Webhook\nkubeconfig: "token: CANARY-1"\n',
      'apiVersion: v1alpha1\nkind: InlineDataVolumeConfig\nname: v\nfiles:\n  a: {contents: CANARY-contents}\n',
      'apiVersion: v1alpha1\nkind: VirtualMachineConfig\nname: m\nguest: {cloudInit: {userData: CANARY-2}}\n',
    ].join('---\n');
    const redacted = redactorFor(config)(config);
    expect(redacted).not.toContain('CANARY');
    expect(redacted).toContain('type: Webhook');
  });

  it('leaves a text without secrets unchanged, and tolerates invalid YAML', () => {
    expect(redactorFor('')('text')).toBe('text');
    expect(redactorFor('a: [b')('text')).toBe('text');
  });
});
