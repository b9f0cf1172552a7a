import { createHash } from 'node:crypto';
import { status } from '@grpc/grpc-js';
import { ContainerDriver, type ContainerdInstance, ContainerdNamespace } from '../../talos/gen/common/common_pb.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { isTalosAtLeast } from '../node/talos-release.ts';
import { Refusal } from './talos-call.ts';

/**
 * The Talos version in an installer image's tag. `undefined` for an unpublished image, such as the plain installer from
 * 1.14 on.
 */
export function versionOf(image: string): string | undefined {
  const [, name = '', version] = /^(.*):(v1\.\d+\.\d+[^:/@]*)(?:@|$)/.exec(image) ?? [];
  const isPublished = name !== plainInstaller || !isTalosAtLeast(version ?? '', 14);
  return isPublished ? version : undefined;
}

/** The Image Factory schematic ID of an installer image; `undefined` for the plain installer. */
export const schematicOf = (image: string): string | undefined =>
  /\/(?:metal-)?installer(?:-secureboot)?\/([0-9a-f]{64}):/.exec(image)?.[1];

const plainInstaller = 'ghcr.io/siderolabs/installer';
const emptySchematic = '376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba';

/** The installer image that Talos uses when the machine config names none (pkg/images). */
export const defaultInstaller = (talosVersion: string): string =>
  isTalosAtLeast(talosVersion, 14)
    ? `factory.talos.dev/metal-installer/${emptySchematic}:${talosVersion}`
    : `${plainInstaller}:${talosVersion}`;

/**
 * The key prefix in `node.images` for a containerd instance and namespace. Throws if the instance is unsupported or not
 * running.
 */
export function storeOf(node: TalosNode, instance: ContainerdInstance | undefined): string {
  const { driver, namespace } = instance ?? {
    driver: ContainerDriver.CONTAINERD,
    namespace: ContainerdNamespace.NS_UNKNOWN,
  };
  const isCri = driver === ContainerDriver.CRI;
  if (namespace === ContainerdNamespace.NS_UNKNOWN || (!isCri && namespace === ContainerdNamespace.NS_CRI)) {
    throw new Refusal(status.INVALID_ARGUMENT, 'unsupported containerd namespace');
  }
  if (isCri && node.services.get('cri')?.state !== 'Running') {
    throw new Refusal(status.UNAVAILABLE, 'CRI containerd is not running');
  }
  return `${isCri ? 'cri' : 'inmem'}/${namespace}`;
}

/** Appends a digest to the reference. It is derived from the name, so it is the same on every node. */
export function withDigest(image: string): string {
  return image.includes('@sha256:') ? image : `${image}@sha256:${createHash('sha256').update(image).digest('hex')}`;
}

export function imagesIn(node: TalosNode, store: string): { name: string; digest: string; size: bigint }[] {
  return [...node.images]
    .filter(([key]) => key.startsWith(`${store} `))
    .map(([key, image]) => ({
      name: key.slice(store.length + 1),
      digest: image.slice(image.indexOf('@') + 1),
      size: 104_857_600n,
    }));
}
