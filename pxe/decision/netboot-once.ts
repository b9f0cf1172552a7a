import type { Event } from '../../core/event.ts';
import type { Journal } from '../../core/journal/journal.ts';
import { bootFiles } from './boot-file.ts';
import type { BootIntent } from './decide-boot.ts';

/** The files that complete a Talos download: the UKI, or the last file of an iPXE script. */
const lastFiles = new Set(bootFiles.filter(({ kind }) => kind === 'uki' || kind === 'initrd').map(({ name }) => name));

/**
 * One-time network boots that the operator requested for installed machines. They are journaled, so that none is lost
 * or granted twice. A request is consumed when the machine has downloaded all of Talos, not by an offer, which firmware
 * may ignore. The machine then boots from disk again.
 */
export class NetbootOnce {
  readonly #journal: Pick<Journal, 'entries' | 'append'>;
  /** Machines served by this process, whose journal record may not be written yet. */
  readonly #served = new Set<string>();

  constructor(journal: Pick<Journal, 'entries' | 'append'>) {
    this.#journal = journal;
  }

  isRequested(machine: string): boolean {
    if (this.#served.has(machine)) return false;
    const last = this.#journal.entries.findLast(
      ({ record }) =>
        (record.type === 'netboot.asked' || record.type === 'netboot.served') && record.machine === machine,
    );
    return last?.record.type === 'netboot.asked';
  }

  /** Requests a network boot and resolves once that is journaled. Idempotent. */
  async request(machine: string): Promise<void> {
    this.#served.delete(machine);
    if (!this.isRequested(machine)) await this.#journal.append({ type: 'netboot.asked', machine });
  }

  /** Overrides an installed machine's usual intent if a network boot is pending. */
  intent(otherwise: BootIntent): BootIntent {
    if (otherwise.kind !== 'local-disk' || !this.isRequested(otherwise.machine)) return otherwise;
    return { kind: 'boot', machine: otherwise.machine };
  }

  /** Call with every event. `machineAt` maps an address to a machine. Resolves once a consumed request is journaled. */
  async note(event: Event, machineAt: (address: string) => string | undefined): Promise<void> {
    if (event.type !== 'file.served' || !event.complete || !lastFiles.has(event.file)) return;
    const machine = machineAt(event.address);
    if (machine === undefined || !this.isRequested(machine)) return;
    this.#served.add(machine);
    await this.#journal.append({ type: 'netboot.served', machine });
  }
}
