import type { BundleServer, Content } from '../../../core/oci-content.ts';
import type { Endpoint, Network } from '../../../core/ports.ts';
import { combineContent } from '../content.ts';
import { answerPeer } from '../rack-registry/peer-protocol.ts';
import { registryResponder } from './answer-registry.ts';

/** Serves content in place as a read-only registry. Faults: `platform/port-taken`, `platform/port-forbidden`. */
export async function serveBundle(
  initial: Content,
  at: Endpoint,
  network: Pick<Network, 'serveHttp'>,
): Promise<BundleServer> {
  let [content, answer] = [initial, registryResponder(initial)];
  let published: Parameters<BundleServer['publish']>[0] | undefined;
  const listener = await network.serveHttp(at, async (request) => answerPeer(request, published) ?? answer(request));
  return {
    ...listener,
    content: () => content,
    add(more) {
      content = combineContent([content, more]);
      answer = registryResponder(content);
    },
    publish(catalog) {
      published = catalog;
    },
  };
}
