import { describe, expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { removedFlagsGate, removedOptionsIn } from './removed-flags-gate.ts';

const legacy = `version: v1alpha1
machine:
  kubelet:
    image: kubelet:v1.34.1
    extraArgs: { pod-infra-container-image: pause, max-pods: "200" }
    extraConfig: { featureGates: { SizeMemoryBackedVolumes: true } }
cluster:
  apiServer:
    image: kube-apiserver:v1.34.1
    extraArgs: { feature-gates: "ImageVolume=true, SizeMemoryBackedVolumes=true", pod-infra-container-image: a }
`;
const documents = `apiVersion: v1alpha1
kind: KubeSchedulerConfig
image: kube-scheduler:v1.35.0
extraArgs: { feature-gates: [ImageVolume=true, "kube:HonorPVReclaimPolicy=true"] }
`;

describe('removedOptionsIn', () => {
  it.each([
    ['kubelet', 'v1.35.0', legacy, ['--pod-infra-container-image', 'SizeMemoryBackedVolumes']],
    ['kube-apiserver', 'v1.35.0', legacy, ['SizeMemoryBackedVolumes']],
    ['kubelet', 'v1.34.3', legacy, []],
    ['kube-scheduler', 'v1.36.0', documents, ['HonorPVReclaimPolicy']],
  ])('lists what %s %s does not accept', (component, version, config, options) => {
    expect(removedOptionsIn(config, { [component]: `${component}:${version}` })).toEqual(
      options.map((option) => mentioning(component, option, version.slice(1, 5))),
    );
  });
});

it('removedFlagsGate stops and names every machine', async () => {
  const images = { 'kube-apiserver': 'kube-apiserver:v1.35.0' };
  const gate = removedFlagsGate(['cp-1', 'cp-2'].map((name) => ({ name, config: legacy, images })));
  expect(await gate.check(undefined, new AbortController().signal)).toMatchObject({
    fault: { code: 'agent/removed-flags', message: mentioning('cp-1, cp-2') },
  });
});
