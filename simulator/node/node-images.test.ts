import { expect, it } from 'vitest';
import { minutes } from '../../core/values/millis.ts';
import { ContainerdNamespace } from '../../talos/gen/common/common_pb.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { NodeImages } from './node-images.ts';

it('deletes an installer an hour after the collector first saw it, and keeps the kubelet and pod images', async () => {
  const clock = new VirtualClock();
  const images = new NodeImages(clock);
  const { NS_SYSTEM, NS_CRI } = ContainerdNamespace;
  await clock.sleep(minutes(5));
  images.set(`cri/${NS_SYSTEM} ghcr.io/siderolabs/installer:v1.13.9`, 'installer');
  images.set(`cri/${NS_SYSTEM} ghcr.io/siderolabs/kubelet:v1.34.1`, 'kubelet');
  images.set(`cri/${NS_CRI} registry.k8s.io/kube-proxy:v1.34.1`, 'proxy');
  const left = () => [...images].map(([, digest]) => digest);
  await clock.sleep(minutes(69));
  expect(left()).toEqual(['installer', 'kubelet', 'proxy']);
  await clock.sleep(minutes(1));
  expect(left()).toEqual(['kubelet', 'proxy']);
});
