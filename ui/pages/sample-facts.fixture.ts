import type { MachineReport } from '../../core/machines/machine-report.ts';
import { noFacts, type RackFacts } from './rack-facts.ts';

/** A running machine. */
export const sampleMachine = (name: string, more: Partial<MachineReport> = {}): MachineReport => ({
  apiVersion: 'rackwright.dev/v1alpha1',
  kind: 'Machine',
  name,
  identity: `uuid-of-${name}`,
  identityBy: 'uuid',
  macs: [],
  state: 'configured',
  address: '10.0.0.11',
  conflicts: [],
  unknown: [],
  ...more,
});

/** An idle rack of two machines. */
export const sampleFacts: RackFacts = {
  ...noFacts,
  rack: 'rack-7',
  rackFile: 'rack.yaml',
  machines: { value: [sampleMachine('cp-1'), sampleMachine('node-1', { held: 'two answer as node-1' })] },
  interfaces: ['eth1'],
  isReadOnly: false,
};
