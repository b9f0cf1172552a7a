import type { Machine } from '../../../core/machines/machine.ts';
import type { Fact, KnownMachine } from '../../../core/machines/rack.ts';
import type { Files } from '../../../core/ports.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { keyOf, parseInventory, renderInventoryLine, renderTombstone } from './inventory-format.ts';

/**
 * Machine facts persisted between runs: MAC addresses, last address and last observation. A machine in maintenance mode
 * renews its DHCP lease only at half-time, so a later run would otherwise not see it. These are hints only: a responder
 * is always verified by its identity. They contain no secrets, because all of it is available without authentication.
 */
export interface Inventory {
  /** The facts recorded by earlier runs. */
  readonly facts: readonly Fact[];
  note(machine: Machine): void;
  forget(machine: Machine): void;
  /** Resolves once all updates are on disk; rejects if the write fails. */
  flush(): Promise<void>;
}

/**
 * Opens the inventory. Missing or corrupt data is ignored, since it can all be rediscovered. Updates are appended, and
 * a machine's later line replaces earlier ones. The file is rewritten when it is mostly stale.
 */
export async function openInventory(
  path: string,
  files: Pick<Files, 'readText' | 'writeAtomically' | 'appendDurably'>,
): Promise<Inventory> {
  const known = parseInventory((await files.readText(path)) ?? '');
  const machines = new Map<string, { readonly macs: ReadonlySet<MacAddress>; readonly news: string; line(): string }>();
  const owners = new Map<MacAddress, Set<string>>();
  const put = (key: string, machine: KnownMachine) => {
    drop(key);
    machines.set(key, {
      macs: new Set(machine.macs),
      news: significantFields(machine),
      line: () => renderInventoryLine(machine),
    });
    for (const mac of machine.macs) owners.set(mac, (owners.get(mac) ?? new Set()).add(key));
  };
  const drop = (key: string) => {
    for (const mac of machines.get(key)?.macs ?? []) owners.get(mac)?.delete(key);
    machines.delete(key);
  };
  for (const machine of known) put(keyOf(machine), machine);

  /** Keys whose line in the file is out of date. */
  const dirty = new Set<string>();
  /** Lines appended since the last rewrite. */
  let appended = 0;
  /** The next write rewrites the whole file, because its state is unknown or stale lines are to be dropped. */
  let needsRewrite = true;
  let isWritePending = false;
  let writing: Promise<void> | undefined;
  let failure: { readonly reason: unknown } | undefined;
  const write = async () => {
    while (isWritePending) {
      isWritePending = false;
      const changed = [...dirty];
      dirty.clear();
      if (needsRewrite || appended + changed.length > machines.size + maxStaleLines) {
        needsRewrite = false;
        appended = 0;
        const lines = [...machines.values()].map((machine) => `${machine.line()}\n`);
        await files.writeAtomically(path, lines.join(''), 0o600);
      } else {
        appended += changed.length;
        const lines = changed.map((key) => machines.get(key)?.line() ?? renderTombstone(key));
        await files.appendDurably(path, lines.map((line) => `${line}\n`).join(''));
      }
    }
  };
  /** Runs one write at a time. Updates that arrive meanwhile go into the next. */
  const start = () => {
    isWritePending = true;
    writing ??= write()
      .then(() => {
        failure = undefined;
      })
      .catch((reason: unknown) => {
        failure = { reason };
        needsRewrite = true;
      })
      .finally(() => {
        writing = undefined;
      });
  };

  return {
    facts: known.map((machine) => ({ kind: 'known', at: machine.lastSeen, machine })),
    note(machine) {
      const seen = { ...machine, firstSeen: machine.firstSeen ?? 0, lastSeen: machine.lastSeen ?? 0 };
      const key = keyOf(seen);
      const before = machines.get(key);
      for (const other of new Set(machine.macs.flatMap((mac) => [...(owners.get(mac) ?? [])]))) {
        const isPart = [...(machines.get(other)?.macs ?? [])].every((mac) => machine.macs.includes(mac));
        if (other === key || !isPart) continue;
        drop(other);
        dirty.add(other);
      }
      put(key, seen);
      dirty.add(key);
      if (before?.news !== significantFields(seen)) start();
    },
    forget(machine) {
      const key = keyOf(machine);
      if (!machines.has(key)) return;
      drop(key);
      dirty.add(key);
      start();
    },
    async flush() {
      if (dirty.size > 0 || appended > 0 || failure !== undefined) {
        needsRewrite = true;
        start();
      }
      await writing;
      if (failure !== undefined) throw failure.reason;
    },
  };
}

/** The number of stale lines that is always tolerated. */
const maxStaleLines = 20;

/** The fields whose change triggers an immediate write. Timestamps and the like wait for the next one. */
function significantFields({ macs, uuid, address, boot, lastReading }: KnownMachine): string {
  const { mode, stage, bootMark, disks = [] } = lastReading?.observation ?? {};
  const found = disks.map(({ name, signatures }) => [name, ...signatures]);
  return JSON.stringify([macs, uuid, address, boot, mode, stage, bootMark, found]);
}
