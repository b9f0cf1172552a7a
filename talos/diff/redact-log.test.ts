import { describe, expect, it } from 'vitest';
import { credentialsIn, logRedactor } from './redact-log.ts';

const config = `
machine:
  kubelet: { extraArgs: { max-pods: "200" } }
  registries: { config: { r.example: { auth: { username: robot, password: 'pa"ss word' } } } }
cluster:
  secret: c2VjcmV0LXNlY3JldC1zZWNyZXQtc2VjcmV0LXNlY3JldA==
  inlineManifests: [{ name: a, contents: "namespace: kube-system" }]
---
tolerations: [{ key: node-role.kubernetes.io/control-plane }]
`;
const redact = logRedactor(credentialsIn(config));

describe('logRedactor', () => {
  it.each([
    ['auth pa"ss word failed', 'auth (secret) failed'],
    ['{"error":"pa\\"ss word"}', '{"error":"(secret)"}'],
    ['cut off: c2VjcmV0LXNlY3JldC1zZW...', 'cut off: (secret)...'],
    ['token abc123.0123456789abcdef', 'token (secret)'],
    ['GET https://me:hunter2@r.example/v2', 'GET https://me:(secret)@r.example/v2'],
    ['siderolink.api=grpc://x?jointoken=unknown up', 'siderolink.api=grpc://x?jointoken=(secret) up'],
    ['-----BEGIN EC PRIVATE KEY-----\nMHcCAQ\n-----END EC PRIVATE KEY----- bad', '(secret) bad'],
  ])('redacts %j', (line, expected) => {
    expect(redact(line)).toBe(expected);
  });

  it('leaves ordinary values of the config', () => {
    const line = 'namespace: kube-system has 200 pods on node-role.kubernetes.io/control-plane from r.example';
    expect(redact(line)).toBe(line);
  });
});
