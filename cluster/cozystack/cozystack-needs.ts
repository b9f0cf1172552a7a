import type { Component } from '../catalog/component.ts';
import { kubeOvn } from '../catalog/kube-ovn/kube-ovn.ts';
import { kubevirt } from '../catalog/kubevirt/kubevirt.ts';
import { linstor } from '../catalog/linstor/linstor.ts';

/** Its packages run the same systems as our components, and ask the same of the machines. */
export const cozystackNeeds: readonly Pick<Component, 'id' | 'node'>[] = [
  { ...kubeOvn, id: 'networking' },
  linstor,
  kubevirt,
];
