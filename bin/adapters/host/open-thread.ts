import { parentPort, Worker } from 'node:worker_threads';

/** A worker thread that handles concurrent requests. Requests and responses are cloned, so both must be plain data. */
export interface Thread {
  /** Rejects with the error thrown in the worker, or if the worker exits before it responds. */
  request(question: unknown): Promise<unknown>;
  close(): Promise<void>;
}

type WorkerResponse = { readonly id: number } & ({ readonly value: unknown } | { readonly thrown: unknown });

/**
 * Opens a worker for a module that calls `serveThread`. It starts on the first request, and restarts on the first one
 * after it exits.
 */
export function openThread(module: URL): Thread {
  const waiting = new Map<number, PromiseWithResolvers<unknown>>();
  let nextId = 0;
  let worker: Worker | undefined;
  const start = () => {
    let exitError: unknown = new Error('the worker thread exited without a response');
    return new Worker(module)
      .on('message', (answer: WorkerResponse) => {
        const pending = waiting.get(answer.id);
        waiting.delete(answer.id);
        if ('value' in answer) pending?.resolve(answer.value);
        else pending?.reject(answer.thrown);
      })
      .on('error', (thrown) => {
        exitError = thrown;
      })
      .on('exit', () => {
        worker = undefined;
        for (const { reject } of waiting.values()) reject(exitError);
        waiting.clear();
      });
  };
  return {
    request: async (question) => {
      const [id, pending] = [nextId++, Promise.withResolvers<unknown>()];
      worker ??= start();
      worker.postMessage({ id, question });
      waiting.set(id, pending);
      return pending.promise;
    },
    close: async () => {
      await worker?.terminate();
    },
  };
}

/** Handles the parent's requests until it closes this thread. */
export function serveThread(answer: (question: never) => Promise<unknown>): void {
  const respond = (response: WorkerResponse) => parentPort?.postMessage(response);
  parentPort?.on('message', ({ id, question }: { id: number; question: never }) => {
    answer(question)
      .then((value) => respond({ id, value }))
      .catch((thrown: unknown) => respond({ id, thrown }));
  });
}
