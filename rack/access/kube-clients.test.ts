import { expect, it } from 'vitest';
import { KubeClients } from './kube-clients.ts';

it('reuses a client only for the same kubeconfig and API server', () => {
  const clients = new KubeClients();
  const first = clients.get('old');
  expect(clients.get('old', 'https://10.0.0.11:6443')).not.toBe(first);
  expect(clients.get('old')).toBe(first);
  expect(clients.get('rotated')).not.toBe(first);
});
