import { status } from '@grpc/grpc-js';
import { ContainerDriver, ContainerdNamespace } from '../../../talos/gen/common/common_pb.ts';
import type { MachineService } from '../../../talos/gen/machine/machine_pb.ts';
import { pullImage } from '../../images/pull-image.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import { imagesIn, storeOf, versionOf, withDigest } from '../image-store.ts';
import { Refusal, type TalosHandlers } from '../talos-call.ts';

/** The image API of Talos before 1.13, where the namespace alone selects the containerd instance. */
export function legacyImageCalls(
  node: TalosNode,
): Pick<TalosHandlers<typeof MachineService>, 'imageList' | 'imagePull'> {
  const store = (namespace: ContainerdNamespace) =>
    storeOf(node, { $typeName: 'common.ContainerdInstance', driver: ContainerDriver.CRI, namespace });
  return {
    async *imageList({ namespace }) {
      yield* imagesIn(node, store(namespace));
    },
    async imagePull({ namespace, reference }) {
      const into = store(namespace);
      if (versionOf(reference) === undefined || !(await pullImage(node, reference)))
        throw new Refusal(status.NOT_FOUND, `${reference}: not found`);
      node.images.set(`${into} ${reference}`, withDigest(reference));
      return { messages: [{}] };
    },
  };
}
