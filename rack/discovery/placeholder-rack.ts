import { rackShape } from '../../core/rack-spec/rack-spec.ts';
import type { RackFile } from '../file/parse-rack-file.ts';

export interface PlaceholderRackOptions {
  readonly interfaceName: string;
  /** This host's address on that interface, and its subnet. */
  readonly address: string;
  readonly subnet: string;
  readonly talosVersion: string;
  /** Path of the Talos UKI that amd64 machines boot. Without it, they boot the Image Factory's. */
  readonly uki?: string;
}

/**
 * A placeholder rack file with only a network: enough to serve boots, but not to install. The other required keys are
 * never used.
 */
export function placeholderRack({
  interfaceName,
  address,
  subnet,
  talosVersion,
  uki,
}: PlaceholderRackOptions): RackFile {
  const spec = rackShape.parse({
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'new-rack',
    talos: { version: talosVersion },
    kubernetes: { version: 'v1.34.1' },
    network: { interface: interfaceName, subnet, vip: address },
    boot: uki === undefined ? { assets: {} } : { uki: { amd64: uki } },
    flux: { manifest: 'none', source: { kind: 'GitRepository', url: 'https://none.invalid', branch: 'none' } },
  });
  return { file: 'no rack file', spec: { ...spec, machines: [] }, place: () => ({ file: 'no rack file', path: '' }) };
}
