import { join } from 'node:path';
import { buildEtcd } from '../etcd/build-etcd.ts';
import { installFromConda } from '../install-from-conda.ts';

/** The paths of the real programs. */
export interface ControlPlanePrograms {
  readonly etcd: string;
  readonly apiserver: string;
  readonly controllerManager: string;
  readonly scheduler: string;
}

/**
 * Downloads the conda-forge build of Kubernetes once. On two cores, compiling it takes longer than all the tests that
 * use it. Needs micromamba.
 */
export async function buildControlPlane(): Promise<ControlPlanePrograms> {
  const folder = await installFromConda('kubernetes-server', '1.34.3', 'kubernetes');
  return {
    etcd: await buildEtcd(),
    apiserver: join(folder, 'bin/kube-apiserver'),
    controllerManager: join(folder, 'bin/kube-controller-manager'),
    scheduler: join(folder, 'bin/kube-scheduler'),
  };
}
