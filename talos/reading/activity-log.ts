import { LineSplitter } from '../client/line-splitter.ts';

/** A machine's current activity, according to its kernel log. */
export interface BootActivity {
  /** `pulling ghcr.io/siderolabs/installer:v1.13.9`, a task name, or a line of installer output. */
  readonly what: string;
  /** Start time by the machine's clock, such as `07:47:03Z`. */
  readonly since?: string;
  /** Percent, rounded down to a multiple of ten. */
  readonly progress?: number;
  /** Why the last attempt failed. */
  readonly lastError?: string;
}

type Entry =
  | { readonly kind: 'pulls'; readonly image: string; readonly progress?: number }
  | { readonly kind: 'does' | 'fails'; readonly says: string }
  | { readonly kind: 'installed' | 'ends' };

/** Patterns for the log lines of Talos 1.11 to 1.14 and their installers. The first match wins. */
const linePatterns: readonly (readonly [RegExp, (parts: readonly string[]) => Entry])[] = [
  [
    /^\[talos\] pulling image (\S+): (?:.*\((\d+)(?:\.\d+)?%\))?/,
    ([image = '', percent]) => ({
      kind: 'pulls',
      image,
      ...(percent === undefined ? {} : { progress: Math.floor(Number(percent) / 10) * 10 }),
    }),
  ],
  [
    /^\[talos\] retrying error: (?:failed to pull image "[^"]*": )?(.*)$/,
    ([message = '']) => ({ kind: 'fails', says: message }),
  ],
  [/^\[talos\] task install \(.*: install successful$/, () => ({ kind: 'installed' })],
  [/^\[talos\] task \w+ \(\d+\/\d+\): failed: (.*)$/, ([message = '']) => ({ kind: 'fails', says: message })],
  [/^\[talos\] task (\w+) \(\d+\/\d+\): starting$/, ([message = '']) => ({ kind: 'does', says: message })],
  [/^\[talos\] \w+ sequence: failed$/, () => ({ kind: 'ends' })],
  [/^Error: (.*)$/, ([message = '']) => ({ kind: 'fails', says: message })],
  [/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d (.*)$/, ([message = '']) => ({ kind: 'does', says: message })],
];

/**
 * Lines that do not help explain a failed install: unrelated controllers and services, DNS errors in an offline rack,
 * audit records, routine kernel and containerd messages, and the installer's usage text.
 */
const noise: readonly RegExp[] = [
  /"component": ?"/,
  /^\[talos\] service\[/,
  /^audit: /,
  /^level=(info|debug|warning) /,
  /^(Usage|Flags|Global Flags):$/,
  /^\s/,
  /^$/,
];

const maxTailLines = 15;

/** Parses the kernel log of one boot, line by line. */
export class ActivityLog {
  #now: BootActivity | undefined;
  /** Keyed by image, since several are pulled concurrently. */
  readonly #pulls = new Map<string, BootActivity>();
  #kept: string[] = [];
  #isInstalled = false;
  #isOver = false;

  /** Consumes a `dmesg` stream until it ends. */
  async listen(pieces: AsyncIterable<Uint8Array>): Promise<void> {
    const decoder = new TextDecoder();
    const lines = new LineSplitter((line) => this.hear(line));
    for await (const piece of pieces) lines.push(decoder.decode(piece, { stream: true }));
    lines.end();
  }

  /** Consumes one line in the Talos API's `dmesg` format: `user: warning: [2026-12-17T07:00:03.476Z]: [talos] …`. */
  hear(line: string): void {
    const [, facility, level, stamp, text = ''] = /^(?:(\w+): +(\w+): \[([^\]]+)\]: )?(.*)$/.exec(line) ?? [];
    const time = /T(\d\d:\d\d:\d\d)/.exec(stamp ?? '')?.[1];
    const isOfKernel = facility === 'kern' && !['emerg', 'alert', 'crit', 'err'].includes(level ?? '');
    // Lines after the install sequence has ended are shutdown noise.
    if (!this.#isOver && !isOfKernel && !noise.some((form) => form.test(text))) {
      this.#kept = [...this.#kept, time === undefined ? text : `${time} ${text}`].slice(-maxTailLines);
    }
    for (const [form, read] of linePatterns) {
      const found = form.exec(text);
      if (found === null) continue;
      this.#take(read(found.slice(1)), time === undefined ? {} : { since: `${time}Z` }, text);
      return;
    }
  }

  /** The current activity. */
  get now(): BootActivity | undefined {
    return this.#now;
  }

  /** The last timestamped lines that may explain a failed install. */
  get lastWords(): readonly string[] {
    return this.#kept;
  }

  /** The installer has finished, and the machine will reboot into the installed system. */
  get isInstalled(): boolean {
    return this.#isInstalled;
  }

  /** Returns the pull progress of the first image whose name contains this text. */
  pullOf(name: string): BootActivity | undefined {
    return this.#pulls.entries().find(([image]) => image.includes(name))?.[1];
  }

  #take(entry: Entry, since: Pick<BootActivity, 'since'>, text: string): void {
    switch (entry.kind) {
      case 'pulls': {
        const { image, progress } = entry;
        const before = this.#pulls.get(image) ?? { what: `pulling ${image}`, ...since };
        this.#now = { ...before, ...(progress === undefined ? {} : { progress }) };
        this.#pulls.set(image, this.#now);
        break;
      }
      case 'does':
        this.#now = { what: entry.says, ...since };
        break;
      case 'fails': {
        const image = /failed to pull image "([^"]*)"/.exec(text)?.[1];
        const before = (image === undefined ? undefined : this.#pulls.get(image)) ?? this.#now;
        if (before === undefined) break;
        const after = { ...before, lastError: entry.says };
        if (image !== undefined) this.#pulls.set(image, after);
        this.#now = after;
        break;
      }
      case 'installed':
        this.#isInstalled = true;
        break;
      case 'ends':
        this.#isOver = true;
        break;
    }
  }
}

const maxErrorLength = 200;

/** `pulling IMAGE since 07:47:03Z (30 %); last error: …` */
export function renderBootActivity({ what, since, progress, lastError }: BootActivity): string {
  const error = lastError === undefined ? '' : `; last error: ${lastError.slice(-maxErrorLength)}`;
  return `${what}${since === undefined ? '' : ` since ${since}`}${progress === undefined ? '' : ` (${progress} %)`}${error}`;
}
