import { Writable } from 'node:stream';
import type { Exec } from '@kubernetes/client-node';
import type { Millis } from '../../../core/values/millis.ts';

/** A program that is run in a container, without a shell and without input. */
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

/** All that it prints. Rejects unless the kubelet says that it has ended well: a connection that ends may have brought only a part. */
export async function execInPod(
  exec: Pick<Exec, 'exec'>,
  { namespace, pod, container, words }: PodCommand,
  signal: AbortSignal,
): Promise<string> {
  signal.throwIfAborted();
  const [output, errors] = [collector(), collector()];
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const fail = (why: string) => reject(new Error(why));
  signal.addEventListener('abort', () => fail('it was given up'), { once: true });
  const opening = exec.exec(
    namespace,
    pod,
    container,
    [...words],
    output.stream,
    errors.stream,
    null,
    false,
    ({ status, message = 'it failed' }) =>
      status === 'Success' ? resolve(output.text()) : fail(errors.text().trim() || message),
  ) as Promise<Socket>;
  opening.then(
    (socket) => socket.once('close', () => fail('the connection ended before the program')),
    // The library rejects with an event.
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
