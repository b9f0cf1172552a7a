import type { TalosObservation } from '../../core/machines/machine.ts';
import { openTalosReader } from '../reading/open-reader.ts';
import type { TalosTarget } from '../wire/open-channel.ts';

/** Reads a machine once, over a new connection. */
export async function observeTalos(
  target: TalosTarget & { signal?: AbortSignal; before?: TalosObservation | undefined },
): Promise<TalosObservation> {
  const { signal, before, ...where } = target;
  const options = signal === undefined ? {} : { signal };
  const reading = await openTalosReader(where, options);
  return reading.read(before, options).finally(() => reading.close());
}
