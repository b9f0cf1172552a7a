import { minutes } from '../../../core/values/millis.ts';
import { ContainerdNamespace } from '../../gen/common/common_pb.ts';
import { ImageService, ImageServicePullLayerProgress_Status as LayerStatus } from '../../gen/machine/image_pb.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callClientStream, callUnary, ensureUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { openServerStream } from '../../wire/grpc-stream.ts';
import { talosStreamTruncated } from '../../wire/talos-faults.ts';
import { type ContainerdInstance, containerdInstances } from '../containerd-instance.ts';
import { enumName } from '../resources/enum-name.ts';

export interface StoredImage {
  readonly name: string;
  readonly digest: string;
  readonly sizeBytes: bigint;
}

/** Pull progress of one image layer. */
export interface LayerProgress {
  readonly layer: string;
  readonly status: keyof typeof LayerStatus;
  readonly bytes: bigint;
  /** 0 while unknown. */
  readonly totalBytes: bigint;
}

export interface PullRequest {
  readonly image: string;
  readonly into: ContainerdInstance;
  readonly onProgress?: (progress: LayerProgress) => void;
}

/** Manages images on the machine. Requires Talos 1.13 or later; older versions have only the two `legacy` calls. */
export interface ImageCalls {
  images(instance: ContainerdInstance, options?: CallOptions): Promise<readonly StoredImage[]>;
  /** Returns the reference with its digest. Throws `talos/refused` if the registry does not have the image. */
  pullImage(request: PullRequest, options?: CallOptions): Promise<string>;
  /** Uploads an OCI or Docker image archive, for racks without a registry. Returns the image name. */
  importImage(
    request: { archive: AsyncIterable<Uint8Array>; into: ContainerdInstance },
    options?: CallOptions,
  ): Promise<string>;
  /** Also succeeds if the image does not exist. */
  removeImage(request: { image: string; from: ContainerdInstance }, options?: CallOptions): Promise<void>;
  legacyImages(instance: 'system' | 'cri', options?: CallOptions): Promise<readonly StoredImage[]>;
  /** Reports no progress. Times out after 15 minutes. */
  legacyPullImage(request: { image: string; into: 'system' | 'cri' }, options?: CallOptions): Promise<void>;
}

const namespaces = { system: ContainerdNamespace.NS_SYSTEM, cri: ContainerdNamespace.NS_CRI };

export function imageCalls(channel: GrpcChannel): ImageCalls {
  const { at } = channel;
  const images = ImageService.method;
  const machine = MachineService.method;
  return {
    images: (instance, options) =>
      collectImages(openServerStream(channel, images.list, { containerd: containerdInstances[instance] }, options)),
    async pullImage({ image, into, onProgress }, options) {
      const request = { containerd: containerdInstances[into], imageRef: image };
      let pulled: string | undefined;
      // A registry may be slow to respond.
      const longDeadline = { deadline: minutes(5), ...options };
      for await (const { response } of openServerStream(channel, images.pull, request, longDeadline)) {
        if (response.case === 'name') pulled = response.value;
        if (response.case !== 'pullProgress') continue;
        const { layerId: layer, progress } = response.value;
        if (progress === undefined) continue;
        const status = enumName(LayerStatus, progress.status, { at, call: 'Pull' });
        onProgress?.({ layer, status, bytes: progress.offset, totalBytes: progress.total });
      }
      if (pulled === undefined)
        throw talosStreamTruncated({ at, call: 'Pull', reason: 'the response has no image name' });
      return pulled;
    },
    async importImage({ archive, into }, options) {
      const pieces = async function* () {
        yield { request: { case: 'containerd' as const, value: containerdInstances[into] } };
        for await (const bytes of archive) yield { request: { case: 'imageChunk' as const, value: { bytes } } };
      };
      const { name } = await callClientStream(channel, images.import, pieces(), { deadline: minutes(5), ...options });
      return name;
    },
    async removeImage({ image, from }, options) {
      const request = { containerd: containerdInstances[from], imageRef: image };
      await ensureUnary(channel, images.remove, request, options);
    },
    legacyImages: (instance, options) =>
      collectImages(openServerStream(channel, machine.imageList, { namespace: namespaces[instance] }, options)),
    async legacyPullImage({ image, into }, options) {
      const request = { namespace: namespaces[into], reference: image };
      await callUnary(channel, machine.imagePull, request, { deadline: minutes(15), ...options });
    },
  };
}

const collectImages = (
  messages: AsyncIterable<{ name: string; digest: string; size: bigint }>,
): Promise<StoredImage[]> => Array.fromAsync(messages, ({ name, digest, size }) => ({ name, digest, sizeBytes: size }));
