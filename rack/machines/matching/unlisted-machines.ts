import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';

/**
 * Limits on machines only seen, machines inspected, and the total size of observations. A large data hall needs a tenth
 * of that size.
 */
const limits = { heard: 1024, read: 4096, characters: 64 * 1024 * 1024 };

/** Caches the approximate size of each observation, because a machine is seen far more often than it is inspected. */
const sizes = new WeakMap<TalosObservation, number>();

/**
 * An LRU of machines that the rack file does not list. They and their data can be spoofed, so memory use is bounded.
 */
export class UnlistedMachines {
  readonly #heard = new Set<MacAddress>();
  readonly #read = new Map<MacAddress, number>();
  #characters = 0;

  /** Records a sighting with the machine's latest observation. Returns the machines to evict. */
  meet(mac: MacAddress, reading: TalosObservation | undefined): readonly MacAddress[] {
    this.leave(mac);
    if (reading === undefined) {
      this.#heard.add(mac);
    } else {
      const characters = sizeOf(reading);
      this.#read.set(mac, characters);
      this.#characters += characters;
    }
    const forgotten: MacAddress[] = [];
    const forget = ([oldest]: Iterable<MacAddress>) => {
      if (oldest === undefined) return;
      this.leave(oldest);
      forgotten.push(oldest);
    };
    if (this.#heard.size > limits.heard) forget(this.#heard);
    while (this.#read.size > limits.read || this.#characters > limits.characters) forget(this.#read.keys());
    return forgotten;
  }

  leave(mac: MacAddress): void {
    this.#heard.delete(mac);
    this.#characters -= this.#read.get(mac) ?? 0;
    this.#read.delete(mac);
  }
}

function sizeOf(reading: TalosObservation): number {
  const known = sizes.get(reading);
  if (known !== undefined) return known;
  const size = JSON.stringify(reading, (_, value: unknown) => (typeof value === 'bigint' ? '' : value)).length;
  sizes.set(reading, size);
  return size;
}
