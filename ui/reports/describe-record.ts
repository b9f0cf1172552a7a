import type { JournalRecord } from '../../core/journal/journal.ts';
import { plural } from '../../core/values/plural.ts';

/** Describes a journal record in one line. A record type from a later version is shown as JSON. */
export function describeRecord(record: JournalRecord): string {
  switch (record.type) {
    case 'run.started':
      return `run started on ${record.rack}: ${record.command}`;
    case 'run.ended':
      return `run ended: ${record.outcome}`;
    case 'plan.approved': {
      const disks = Object.entries(record.disks).map(([machine, disk]) => `${machine} ${disk}`);
      return `plan ${record.plan.slice(0, 12)} approved by ${record.by}; disks: ${disks.join(', ') || 'none'}`;
    }
    case 'step.started': {
      const memory = Object.entries(record.memory ?? {}).map(([key, value]) => `${key}=${value}`);
      return `${record.step} started${memory.length === 0 ? '' : ` (${memory.join(' ')})`}`;
    }
    case 'step.confirmed':
      return `${record.step} confirmed done`;
    case 'step.failed':
      return `${record.step} failed: ${record.fault.title}`;
    case 'step.permitted':
      return `retry of ${record.step} permitted: ${record.reason}`;
    case 'machine.netbooted':
      return `${record.machine} (${record.mac}) requested a network boot although it is installed`;
    case 'machine.frozen':
      return `${record.machine} frozen: ${record.reason}`;
    case 'machine.released':
      return `${record.machine} released: ${record.reason}`;
    case 'machine.removed':
      return `${record.machine} removed from the cluster while unreachable`;
    case 'disk.kept':
      return `data on ${record.path} of ${record.machine} (${record.disk}) preserved: ${record.layout.map(({ on, format }) => `${format ?? 'unknown'} on ${on}`).join(', ')}`;
    case 'config.sent':
      return `machine config sent to ${record.machine}: ${plural(Object.keys(record.values).length, 'value')}, ${Object.keys(record.replaced).length} replaced`;
    case 'check.overridden':
      return `${record.machine === undefined ? '' : `${record.machine}: `}check ${record.check} (${record.says}) overridden: ${record.reason}`;
    case 'order.given': {
      const { order, machine = 'the run', reason } = record;
      return `request to ${order} ${machine}${reason === undefined ? '' : `: ${reason}`}`;
    }
    case 'netboot.asked':
      return `one-time network boot requested for ${record.machine}`;
    case 'netboot.served':
      return `one-time network boot served to ${record.machine}`;
    case 'journal.compacted':
      return `journal compacted from ${record.replaces.entries} to ${plural(record.kept.length, 'entry', 'entries')}`;
    default:
      return JSON.stringify(record);
  }
}

/** Returns the names of the machines that a record concerns. A plan approval can have several. */
export function machinesOf(record: JournalRecord): readonly string[] {
  if ('machine' in record) return [record.machine];
  if ('disks' in record) return Object.keys(record.disks);
  const [, machine] = 'step' in record ? record.step.split('/') : [];
  return machine === undefined ? [] : [machine];
}
