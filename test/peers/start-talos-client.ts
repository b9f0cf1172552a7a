import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { buildGo } from './build-go.ts';

/** The releases of the official Talos client: the latest patch of each minor on the Go proxy. */
export const talosClientReleases = [
  { release: '1.11.6', modfile: 'go-1.11.mod', tags: 'old' },
  { release: '1.12.7', modfile: 'go-1.12.mod', tags: 'old' },
  { release: '1.13.9', modfile: 'go.mod', tags: '' },
  { release: '1.14.1', modfile: 'go-1.14.mod', tags: '' },
] as const;

export interface GoCall {
  readonly call: string;
  readonly node?: string;
  readonly nodes?: readonly string[];
  readonly asked?: object;
}

/** The result of a call in the Go client. `code` is set if the call failed. */
export interface GoResult {
  readonly saw?: unknown;
  readonly code?: string;
  readonly message?: string;
}

export interface GoClient {
  /** Calls must not overlap. */
  ask(call: string, more?: Omit<GoCall, 'call'>): Promise<GoResult>;
  close(): Promise<void>;
}

/** Compiles the client. The first build can take minutes, so call this in a hook. */
export const buildTalosClient = ({ modfile, tags }: (typeof talosClientReleases)[number]): Promise<string> =>
  buildGo('talos-client', { modfile, tags });

/**
 * Starts the official Talos client of this release, connected to one node. Without a talosconfig it connects in
 * maintenance mode.
 */
export async function startTalosClient(
  release: (typeof talosClientReleases)[number],
  target: { readonly endpoint: string; readonly talosconfig?: string },
): Promise<GoClient> {
  const binary = await buildTalosClient(release);
  const child = spawn(binary, { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const send = (message: object) => child.stdin.write(`${JSON.stringify(message)}\n`);
  send(target);
  return {
    async ask(call, more = {}) {
      send({ call, ...more });
      const { value, done } = await lines.next();
      if (done === true) throw new Error(`the client exited during ${call}`);
      return JSON.parse(value) as GoResult;
    },
    async close() {
      child.stdin.end();
      await ended;
    },
  };
}
