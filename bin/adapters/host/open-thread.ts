import { parentPort, Worker } from 'node:worker_threads';

/** A module that runs beside this one and answers questions, several at a time. Both are copied, and so are plain data. */
export interface Thread {
  /** Rejects with what was thrown there, and when the thread has ended before it answered. */
  ask(question: unknown): Promise<unknown>;
  close(): Promise<void>;
}

type Answer = { readonly id: number } & ({ readonly value: unknown } | { readonly thrown: unknown });

/** The thread of a module that calls `serveThread`. It begins with the first question, and anew with the first after its end. */
export function openThread(module: URL): Thread {
  const waiting = new Map<number, PromiseWithResolvers<unknown>>();
  let asked = 0;
  let worker: Worker | undefined;
  const start = () => {
    let why: unknown = new Error('the thread has ended without an answer');
    return new Worker(module)
      .on('message', (answer: Answer) => {
        const asker = waiting.get(answer.id);
        waiting.delete(answer.id);
        if ('value' in answer) asker?.resolve(answer.value);
        else asker?.reject(answer.thrown);
      })
      .on('error', (thrown) => {
        why = thrown;
      })
      .on('exit', () => {
        worker = undefined;
        for (const { reject } of waiting.values()) reject(why);
        waiting.clear();
      });
  };
  return {
    ask: async (question) => {
      const [id, asker] = [asked++, Promise.withResolvers<unknown>()];
      worker ??= start();
      worker.postMessage({ id, question });
      waiting.set(id, asker);
      return asker.promise;
    },
    close: async () => {
      await worker?.terminate();
    },
  };
}

/** Answers the questions of whoever has opened this thread, until he closes it. */
export function serveThread(answer: (question: never) => Promise<unknown>): void {
  const tell = (told: Answer) => parentPort?.postMessage(told);
  parentPort?.on('message', ({ id, question }: { id: number; question: never }) => {
    answer(question)
      .then((value) => tell({ id, value }))
      .catch((thrown: unknown) => tell({ id, thrown }));
  });
}
