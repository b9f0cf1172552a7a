import type { StampedEvent } from '../../core/event.ts';
import type { RunView } from './run-view.ts';
import { subcommandOf } from './subcommand-of.ts';

/** Commands whose purpose is to report what machines do. Others report it through their steps. */
const watchesMachines = /^(serve|agent|discover|wizard)\b/;

/** Whether an event is shown only with `--verbose`: it reports neither a change, nor a wait, nor a problem. */
export function isDetail(event: StampedEvent, { command }: Pick<RunView, 'command'>): boolean {
  // A reboot after a cordon must not look as if the drain had been skipped.
  if (event.type === 'step.done') return event.alreadyDone && !event.step.startsWith('drain/');
  const isBootProgress =
    event.type === 'machine.observed' ||
    (event.type === 'file.served' && event.complete) ||
    (event.type === 'lease.changed' && event.state !== 'conflict');
  return isBootProgress && !watchesMachines.test(subcommandOf(command));
}
