/** Name of the file of a system on the EFI partition, which is also the name of its boot entry. */
const fileOf = (version: string, nth = 0) => `Talos-${version}${nth === 0 ? '' : `~${nth}`}.efi`;

/** What an upgrade did to the boot entries. */
export interface EntryChange {
  readonly before: readonly string[];
  readonly removed: readonly string[];
  readonly added: string;
  /** The one to fall back to, if the new one is another. */
  readonly fallback: string | undefined;
}

/**
 * The systems on a disk as systemd-boot has them: files on the EFI partition, and EFI variables. Up to Talos 1.13 an
 * upgrade keeps the default entry, not the one that runs: where the two differ it deletes the system that is running.
 */
export class BootEntries {
  /** Talos version by file. */
  readonly files = new Map<string, string>();
  /** Of the Image Factory whose installer wrote it, by file; none for a plain one. */
  readonly #schematics = new Map<string, string | undefined>();
  /** Every system that an upgrade has written here. */
  readonly written: string[] = [];
  /** Is told at the moment at which the next one is written, before whoever asked for it. */
  onWritten: () => void = () => undefined;
  /** Those that never come up, whoever starts them. */
  readonly broken = new Set<string>();
  /** LoaderEntryDefault: what starts next. */
  next: string;
  /** LoaderEntrySelected: what systemd-boot started last, in lower case; a kexec does not ask it. */
  selected: string | undefined;
  /** What somebody at the console is going to choose in the menu, once. */
  picked: string | undefined;
  /** What runs, or ran last. */
  running: string;

  constructor(version: string, schematic?: string) {
    this.next = fileOf(version);
    this.running = this.next;
    this.files.set(this.next, version);
    this.#schematics.set(this.next, schematic);
  }

  /** Of what runs. */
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

  /** Makes the other entry the default; a second time goes forth again. False when there is none. */
  rollBack(): boolean {
    const other = [...this.files.keys()].find((file) => file !== this.next);
    this.next = other ?? this.next;
    return other !== undefined;
  }

  /** What firmware starts from this disk, by way of the menu. */
  select(): string {
    const file = this.picked ?? this.next;
    this.picked = undefined;
    this.selected = file.toLowerCase();
    return file;
  }
}
