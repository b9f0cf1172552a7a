/** File name of a UKI on the EFI partition, which is also its boot entry ID. */
const fileOf = (version: string, nth = 0) => `Talos-${version}${nth === 0 ? '' : `~${nth}`}.efi`;

/** What an upgrade did to the boot entries. */
export interface EntryChange {
  readonly before: readonly string[];
  readonly removed: readonly string[];
  readonly added: string;
  /** The entry to fall back to if the new one fails. */
  readonly fallback: string | undefined;
}

/**
 * The systemd-boot entries of a disk: UKIs on the EFI partition and EFI variables. Up to Talos 1.13 an upgrade keeps
 * the default entry rather than the running one, so it deletes the running UKI when the two differ. GRUB's A and B
 * slots behave the same, but the API shows neither the running slot nor the default.
 */
export class BootEntries {
  /** Talos version by file. */
  readonly files = new Map<string, string>();
  /** Image Factory schematic by file; `undefined` for the plain installer. */
  readonly #schematics = new Map<string, string | undefined>();
  /** Every version that an upgrade has written to this disk. */
  readonly written: string[] = [];
  /** Called when an upgrade writes an entry, before the API client is notified. */
  onWritten: () => void = () => undefined;
  /** Entries that never finish booting. */
  readonly broken = new Set<string>();
  /** LoaderEntryDefault: the entry that boots next. */
  next: string;
  /** LoaderEntrySelected: the entry that systemd-boot last started, in lower case. A kexec does not update it. */
  selected: string | undefined;
  /** A one-time selection in the boot menu. */
  picked: string | undefined;
  /** The entry that is running, or ran last. */
  running: string;

  constructor(version: string, schematic?: string) {
    this.next = fileOf(version);
    this.running = this.next;
    this.files.set(this.next, version);
    this.#schematics.set(this.next, schematic);
  }

  /** Schematic of the running entry. */
  get schematic(): string | undefined {
    return this.#schematics.get(this.running);
  }

  upgrade(version: string, schematic?: string): EntryChange {
    const before = [...this.files.keys()].toSorted();
    let nth = 0;
    while (this.files.has(fileOf(version, nth))) nth += 1;
    const added = fileOf(version, nth);
    const removed = before.filter((file) => file !== this.next);
    for (const file of removed) this.files.delete(file);
    const fallback = this.files.has(this.next) ? this.next : undefined;
    this.files.set(added, version);
    this.#schematics.set(added, schematic);
    this.written.push(version);
    this.next = added;
    this.onWritten();
    return { before, removed, added, fallback };
  }

  /** Makes the other entry the default, so a second call undoes the first. Returns false if there is no other entry. */
  rollBack(): boolean {
    const other = [...this.files.keys()].find((file) => file !== this.next);
    this.next = other ?? this.next;
    return other !== undefined;
  }

  /** Returns the entry that systemd-boot starts: the menu selection or the default. */
  select(): string {
    const file = this.picked ?? this.next;
    this.picked = undefined;
    this.selected = file.toLowerCase();
    return file;
  }
}
