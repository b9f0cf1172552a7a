import type { Component } from '../component.ts';
import { patches } from './multus-patches.ts';

export const multus: Component = {
  id: 'multus',
  title: 'Multus',
  purpose: 'additional network interfaces for pods and virtual machines',
  license: 'Apache-2.0',
  manifest: {
    url: 'https://raw.githubusercontent.com/k8snetworkplumbingwg/multus-cni/db30741512795c258b3ba383a571a66850e8baac/deployments/multus-daemonset-thick.yml',
    version: 'v4.3.0',
    digest: '2d622f697809644a12704497bbf5c3256adc1e7f5b5504655e4993743651b585',
    // The release manifest refers to a moving image tag.
    changes: { images: [{ name: 'ghcr.io/k8snetworkplumbingwg/multus-cni', newTag: 'v4.3.0-thick' }], patches },
  },
  namespace: { name: 'kube-system' },
  needs: ['network'],
  images: ['ghcr.io/k8snetworkplumbingwg/multus-cni:v4.3.0-thick'],
  isRetained: true,
};
