import { bios, cpu, mem, system } from 'systeminformation';
import type { SystemInfo } from '../../../core/machines/system-info.ts';

/** Reads this computer's hardware facts. Never rejects: what cannot be read is left out. */
export async function readSystemInfo(): Promise<SystemInfo> {
  const [product, firmware, processor, memory] = await Promise.all([
    orUnknown(system()),
    orUnknown(bios()),
    orUnknown(cpu()),
    orUnknown(mem()),
  ]);
  return {
    model: joinKnown(product?.manufacturer, product?.model),
    serial: joinKnown(product?.serial),
    firmware: joinKnown(firmware?.vendor, firmware?.version),
    cpu: joinKnown(processor?.manufacturer, processor?.brand),
    memoryBytes: memory?.total,
    isVirtual: product?.virtual,
  };
}

const orUnknown = <T>(reading: Promise<T>): Promise<T | undefined> => reading.catch((): undefined => undefined);

/** What the library returns for a field that it could not read. */
const placeholders: ReadonlySet<string> = new Set(['', '-', 'Computer']);

function joinKnown(...parts: readonly (string | undefined)[]): string | undefined {
  const known = parts.filter((part) => part !== undefined && !placeholders.has(part));
  return known.length === 0 ? undefined : known.join(' ');
}
