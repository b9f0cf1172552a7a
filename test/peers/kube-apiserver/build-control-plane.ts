import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { buildEtcd } from '../etcd/build-etcd.ts';

const release = '1.34.3';
const folder = resolve('test/peers/.cache', `kubernetes-${release}`);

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
  if (!existsSync(folder)) {
    const unfinished = `${folder}.${process.pid}`;
    await mkdir(dirname(folder), { recursive: true });
    // Its programs are statically linked.
    const flags = ['--yes', '--quiet', '--no-deps', '--override-channels', '--channel=conda-forge'];
    await promisify(execFile)('micromamba', ['create', ...flags, '-p', unfinished, `kubernetes-server=${release}`]);
    // Another test may have finished the download first.
    await rename(unfinished, folder).catch(() => rm(unfinished, { recursive: true }));
  }
  return {
    etcd: await buildEtcd(),
    apiserver: join(folder, 'bin/kube-apiserver'),
    controllerManager: join(folder, 'bin/kube-controller-manager'),
    scheduler: join(folder, 'bin/kube-scheduler'),
  };
}
