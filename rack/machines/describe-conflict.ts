import type { Machine } from '../../core/machines/machine.ts';

type Contested = Pick<Machine, 'conflicts' | 'rivals'>;

/** Why a machine's identity is ambiguous; `undefined` if its MAC addresses are unique and it has one responder. */
export function describeConflict({ conflicts = [], rivals = [] }: Contested): string | undefined {
  if (rivals.length > 0) {
    const all = rivals.map(({ address, fingerprint }) => `${address} presents certificate ${fingerprint}`).join(', ');
    return `several machines claim this identity: ${all}; compare with its console and disconnect the other machine`;
  }
  if (conflicts.length === 0) return undefined;
  const cards = conflicts.map(({ mac, others }) => `${mac} (${others.join(', ')})`).join(', ');
  return `another machine reports the same MAC address (a moved NIC or a cloned address): ${cards}; reboot both`;
}
