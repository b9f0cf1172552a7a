import { fromBinary } from '@bufbuild/protobuf';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import { TimestampSchema, timestampDate } from '@bufbuild/protobuf/wkt';

/** The prefix of protobuf-encoded Kubernetes objects (apimachinery, pkg/runtime/serializer/protobuf). */
const magic = 'k8s\0';

/**
 * Reads the renew time of a Lease, as ISO 8601, from its etcd `KeyValue`; `undefined` if it cannot be decoded. Kubelets
 * and controllers renew their Leases every few seconds.
 */
export function readLeaseRenewal(keyValue: Uint8Array): string | undefined {
  try {
    const stored = Buffer.from(fieldOf(keyValue, 5).bytes());
    if (stored.toString('latin1', 0, magic.length) !== magic) return undefined;
    // Unknown.raw, Lease.spec, LeaseSpec.renewTime (k8s.io/api, coordination/v1/generated.proto).
    const time = [2, 2, 4].reduce<Uint8Array>(
      (bytes, field) => fieldOf(bytes, field).bytes(),
      stored.subarray(magic.length),
    );
    return timestampDate(fromBinary(TimestampSchema, time)).toISOString().replace(/\.\d+/, '');
  } catch {
    return undefined;
  }
}

/** Returns a reader positioned at the value of a field. Throws if the message has no such field. */
function fieldOf(message: Uint8Array, wanted: number): BinaryReader {
  const reader = new BinaryReader(message);
  for (;;) {
    const [field, type] = reader.tag();
    if (field === wanted) return reader;
    reader.skip(type, field);
  }
}
