import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { dig, digList, digText } from '../../../cluster/index.ts';
import { installFromConda } from '../install-from-conda.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';

let folder: string;
let kubelet: string;
beforeAll(async () => {
  await buildHelm();
  kubelet = join(await installFromConda('kubernetes-node', '1.34.3'), 'bin/kubelet');
  folder = await mkdtemp(join(tmpdir(), 'rackwright-workers-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function objectOf(kind: string, version: string) {
  const objects = await renderReleases(serviceInstance('kubernetes', { version }), fullRack);
  return objects.find((one) => one.kind === kind);
}

describe('a real kubelet 1.34', () => {
  /** What Kamaji sets, and those defaults of Kubernetes 1.35 in its ConfigMap that 1.34 does not have. */
  const published = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    clusterDNS: ['10.95.0.10'],
    clusterDomain: 'cluster.local',
    rotateCertificates: true,
    staticPodPath: '/etc/kubernetes/manifests',
    crashLoopBackOff: { maxContainerRestartPeriod: '5m0s' },
    imagePullCredentialsVerificationPolicy: 'NeverVerifyPreloadedImages',
  };
  const afterValidation = 'no lock file specified';

  /** The lock flag without a lock file makes the kubelet exit after it has validated its config, before it starts. */
  async function errorsWith(config: object): Promise<string> {
    await writeFile(join(folder, 'kubelet.json'), JSON.stringify(config));
    const args = ['--config=kubelet.json', `--root-dir=${folder}`, `--cert-dir=${folder}`, '--exit-on-lock-contention'];
    return (
      await promisify(execFile)(kubelet, args, { cwd: folder }).catch((failed: unknown) => failed as { stderr: string })
    ).stderr;
  }

  it("rejects Kamaji's config as it is", async () => {
    const errors = await errorsWith(published);
    expect(errors).toMatch(/failed to validate kubelet configuration/);
    expect(errors).not.toContain(afterValidation);
  });

  it('accepts it with our patches', async () => {
    const settings = dig(await objectOf('KamajiControlPlane', 'v1.34.1'), 'spec', 'kubelet');
    const patches = digList(settings, 'configurationJSONPatches');
    const removed = patches.filter((one) => dig(one, 'op') === 'remove').map((one) => dig(one, 'path'));
    const kept = Object.entries(published).filter(([key]) => !removed.includes(`/${key}`));
    expect(kept).toHaveLength(Object.keys(published).length - patches.length);
    const config = { ...Object.fromEntries(kept), cgroupDriver: digText(settings, 'cgroupfs') };
    expect(await errorsWith(config)).toContain(afterValidation);
  });
});

describe('the script that runs before a worker joins', () => {
  it.each([
    ['downloads nothing for the version of the image', 'v1.34.1', true, 0, 'image'],
    ['installs a newer kubelet', 'v1.35.8', true, 0, 'downloaded'],
    ['stops at a damaged download', 'v1.35.8', false, 1, 'image'],
  ])('%s', async (title, version, isIntact, code, installed) => {
    const bin = join(folder, title.replaceAll(' ', '-'));
    const sum = createHash('sha256')
      .update(isIntact ? 'downloaded' : 'other')
      .digest('hex');
    const programs = {
      kubeadm: '#!/bin/sh\necho v1.34.1',
      kubelet: 'image',
      curl: `#!/bin/sh\ncase "$*" in *${version}*.sha256) printf ${sum};; *${version}*) printf downloaded >"$5";; esac`,
    };
    await mkdir(bin);
    for (const [name, text] of Object.entries(programs)) await writeFile(join(bin, name), text, { mode: 0o755 });
    await writeFile(join(bin, 'flags'), 'KUBELET_EXTRA_ARGS="--pod-infra-container-image=registry.k8s.io/pause:3.10"');
    const template = await objectOf('KubeadmConfigTemplate', version);
    const script = digList(template, 'spec', 'template', 'spec', 'preKubeadmCommands').join('\n');
    const args = ['-c', script.replaceAll('/etc/default/kubelet', join(bin, 'flags'))];
    const exit = await promisify(execFile)('sh', args, { env: { PATH: `${bin}:/usr/bin:/bin` } }).then(
      () => 0,
      (failed: unknown) => (failed as { code: number }).code,
    );
    expect([exit, await readFile(join(bin, 'kubelet'), 'utf8')]).toEqual([code, installed]);
    expect((await readFile(join(bin, 'flags'), 'utf8')).includes('pod-infra')).toBe(installed === 'image');
  });
});
