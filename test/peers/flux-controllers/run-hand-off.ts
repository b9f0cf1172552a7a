import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { fluxObjects, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import type { Event } from '../../../core/event.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { type PlanResult, runPlan } from '../../../core/plan/run-plan.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { FluxSource } from '../../../core/rack-spec/rack-spec.ts';
import { millis } from '../../../core/values/millis.ts';
import { handOffToFlux } from '../../../installer/steps/hand-off-to-flux.ts';
import { MemoryFiles } from '../../fakes/memory-files.ts';

export interface HandOffRun {
  /** Resolves with the first wait reason that matches. Rejects if the run ends first. */
  readonly waitsFor: (sentence: RegExp) => Promise<string>;
  readonly result: Promise<PlanResult>;
  /** Aborts the run, like pressing Ctrl-C twice. */
  readonly leave: () => Promise<PlanResult>;
}

interface HandOffCluster {
  readonly client: KubeClient;
  readonly manifest: readonly KubeObject[];
}

/** Runs these steps of the real install plan against a cluster, with the real engine and a separate journal. */
export function runHandOff(
  { client, manifest }: HandOffCluster,
  source: FluxSource,
  ids = ['flux/hand-off'],
): HandOffRun {
  const plan = handOffToFlux({ kube: (use) => use(client), manifest, objects: fluxObjects(source), after: [] });
  return runSteps(plan.filter(({ id }) => ids.includes(id)));
}

/** Runs any steps in the same way. Dependencies outside the plan count as done. */
export function runSteps(plan: Plan, { pollEvery = millis(100), files = new MemoryFiles() } = {}): HandOffRun {
  const ids = plan.map(({ id }) => id);
  const waiting: { sentence: RegExp; notify: (reason: string) => void }[] = [];
  const waitReasons: string[] = [];
  const onEvent = (event: Event) => {
    if (event.type !== 'step.waiting') return;
    waitReasons.push(event.reason);
    for (const { sentence, notify } of waiting) if (sentence.test(event.reason)) notify(event.reason);
  };
  const stop = new AbortController();
  const run = async () =>
    runPlan({
      plan: plan.map((step) => ({ ...step, after: step.after.filter((id) => ids.includes(id)) })),
      journal: await Journal.open('/journal', { files, clock: nodeClock }),
      clock: nodeClock,
      emit: onEvent,
      pollEvery,
      pause: stop.signal,
      stop: stop.signal,
    });
  const result = run();
  return {
    result,
    async waitsFor(sentence) {
      const past = waitReasons.find((reason) => sentence.test(reason));
      if (past !== undefined) return past;
      const ended = result.then(({ done, failed }): never => {
        const faults = failed.map(({ fault }) => fault.message);
        throw new Error(
          `the run ended first (done: ${done.join()}; failed: ${faults.join()}); wait reasons:\n${waitReasons.join('\n')}`,
        );
      });
      return Promise.race([ended, new Promise<string>((notify) => waiting.push({ sentence, notify }))]);
    },
    async leave() {
      stop.abort();
      return result;
    },
  };
}
