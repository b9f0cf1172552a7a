import { Readable } from 'node:stream';
import { Fault } from '../../core/fault.ts';
import { loadRackFile } from './load-rack-file.ts';
import type { SecretSources } from './load-variables.ts';
import type { RackFile } from './parse-rack-file.ts';
import { readSourceText, type SourceFiles } from './read-source-text.ts';

export const smallRack = `apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: lab
talos: { version: v1.13.9 }
kubernetes: { version: v1.34.1 }
network: { interface: eno1, subnet: 10.0.0.0/24, gateway: 10.0.0.1, vip: 10.0.0.10 }
boot: { uki: { amd64: uki.efi } }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://registry.lab/fleet', tag: latest } }
machines:
  - name: cp-1
    role: controlplane
    mac: 52:54:00:0a:00:01
    address: 10.0.0.11
    disk: { serial: S1 }
`;

/** A second machine for `smallRack`. */
export const worker = `  - name: w-1
    role: worker
    mac: 52:54:00:0a:00:02
    address: 10.0.0.12
    disk: { serial: S1 }
`;

type Contents = Readonly<Record<string, string | Buffer>>;

function filesOf(contents: Contents): SourceFiles {
  const bytesAt = (path: string) => {
    const content = contents[path.replace('/rack/', '')];
    return content === undefined ? undefined : Buffer.from(content);
  };
  return {
    readText: async (path) => bytesAt(path)?.toString(),
    async open(path) {
      const bytes = bytesAt(path);
      return (
        bytes && {
          sizeBytes: bytes.length,
          read: async () => bytes,
          stream: () => Readable.from([bytes]),
          close: async () => undefined,
        }
      );
    },
  };
}

/** Loads a rack file and the files beside it from memory. */
export async function loadFromMemory(
  rack: string | Buffer,
  beside: Contents = {},
  secrets?: SecretSources,
): Promise<RackFile> {
  const files = filesOf({ ...beside, 'rack.yaml': rack });
  const text = (await readSourceText('/rack/rack.yaml', 'rack.yaml', files)) ?? '';
  return loadRackFile({ file: 'rack.yaml', text, directory: '/rack' }, files, secrets);
}

export async function refusalOf(...inputs: Parameters<typeof loadFromMemory>): Promise<Fault> {
  const loaded = await loadFromMemory(...inputs).catch((thrown: unknown) => thrown);
  if (loaded instanceof Fault) return loaded;
  throw new Error('the rack file was not refused', { cause: loaded });
}
