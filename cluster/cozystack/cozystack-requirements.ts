import type { Component } from '../catalog/component.ts';
import { kubeOvn } from '../catalog/kube-ovn/kube-ovn.ts';
import { kubevirt } from '../catalog/kubevirt/kubevirt.ts';
import { linstor } from '../catalog/linstor/linstor.ts';

/** Cozystack's packages run the same software as these components and have the same machine requirements. */
export const cozystackRequirements: readonly Pick<Component, 'id' | 'node'>[] = [
  { ...kubeOvn, id: 'networking' },
  linstor,
  kubevirt,
];
