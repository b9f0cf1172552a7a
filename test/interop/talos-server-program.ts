/** Serves a Talos API with a version call and an endless event stream. Prints `serves` when ready. */
import { create } from '@bufbuild/protobuf';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { nodeRandom } from '../../bin/adapters/host/node-random.ts';
import { EventSchema } from '../../talos/gen/machine/event_pb.ts';
import { VersionResponseSchema } from '../../talos/gen/machine/machine_pb.ts';
import { createCa } from '../../talos/keys/certificates/certificate.ts';
import { serveTalos } from '../../talos/testing/serve-talos.ts';

const [address = ''] = process.argv.slice(2);
const authority = await createCa({ kind: 'ed25519' }, { clock: nodeClock, random: nodeRandom });
await serveTalos({
  authority,
  demandsClientCertificate: false,
  clock: nodeClock,
  at: { address, port: 50_000 },
  machine: {
    version: (_, answer) =>
      answer(null, create(VersionResponseSchema, { messages: [{ version: { tag: 'v1.13.9' } }] })),
    events: (call) => {
      const data = { typeUrl: 'talos/runtime/machine.AddressEvent', value: new Uint8Array() };
      call.write(create(EventSchema, { data }));
    },
  },
});
process.stdout.write('serves\n');
