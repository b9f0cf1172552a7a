import { Writable } from 'node:stream';
import type { Exec } from '@kubernetes/client-node';
import type { Millis } from '../../../core/values/millis.ts';

/** A command to run in a container, without a shell or stdin. */
export interface PodCommand {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly words: readonly string[];
  readonly deadline: Millis;
}

interface Socket {
  once(event: 'close', listener: () => void): void;
  terminate(): void;
}

/**
 * Runs a command and returns its output. Rejects unless the kubelet reports success, because a closed connection may
 * have delivered only part of it.
 */
export async function execInPod(
  exec: Pick<Exec, 'exec'>,
  { namespace, pod, container, words }: PodCommand,
  signal: AbortSignal,
): Promise<string> {
  signal.throwIfAborted();
  const [output, errors] = [collector(), collector()];
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const fail = (why: string) => reject(new Error(why));
  signal.addEventListener('abort', () => fail('the command was cancelled'), { once: true });
  const opening = exec.exec(
    namespace,
    pod,
    container,
    [...words],
    output.stream,
    errors.stream,
    null,
    false,
    ({ status, message = 'the command failed' }) =>
      status === 'Success' ? resolve(output.text()) : fail(errors.text().trim() || message),
  ) as Promise<Socket>;
  opening.then(
    (socket) => socket.once('close', () => fail('the connection closed before the command finished')),
    // The library rejects with an event, not an Error.
    (thrown: unknown) => fail((thrown as { readonly message: string }).message),
  );
  return promise.finally(
    () =>
      void opening.then(
        (socket) => socket.terminate(),
        () => undefined,
      ),
  );
}

function collector() {
  const chunks: Buffer[] = [];
  const stream = new Writable({
    write(chunk: Buffer, _encoding, next) {
      chunks.push(chunk);
      next();
    },
  });
  return { stream, text: () => Buffer.concat(chunks).toString() };
}
