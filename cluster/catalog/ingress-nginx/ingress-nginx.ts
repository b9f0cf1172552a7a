import type { Component } from '../component.ts';

export const ingressNginx: Component = {
  id: 'ingress-nginx',
  title: 'Ingress NGINX',
  purpose: 'Ingress controller for external HTTP traffic',
  license: 'Apache-2.0',
  kubernetes: { min: '1.31', max: '1.35' },
  upstream: 'retired',
  endOfLife: '2026-03-31',
  chart: {
    repository: 'https://kubernetes.github.io/ingress-nginx',
    name: 'ingress-nginx',
    version: '4.15.1',
    digest: '3eff0bd18151d6e6b1c441463410571443dda1ac78292cb189346628de784f0c',
  },
  namespace: { name: 'ingress-nginx' },
  values: ({ replicas, has, serviceAddresses }) => ({
    controller: {
      replicaCount: replicas(2),
      ingressClassResource: { default: true },
      // Without an address pool, a LoadBalancer Service would stay pending forever.
      service: { type: has('metallb') && serviceAddresses.length > 0 ? 'LoadBalancer' : 'NodePort' },
    },
  }),
  needs: ['network'],
  after: ['metallb'],
  images: [
    'registry.k8s.io/ingress-nginx/controller:v1.15.1@sha256:594ceea76b01c592858f803f9ff4d2cb40542cae2060410b2c95f75907d659e1',
    'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9@sha256:01038e7de14b78d702d2849c3aad72fd25903c4765af63cf16aa3398f5d5f2dd',
  ],
};
