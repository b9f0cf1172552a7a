import { Fault } from '../../core/fault.ts';
import { LineSplitter } from '../client/line-splitter.ts';
import type { TalosClient } from '../client/talos-client.ts';

export interface LogRequest {
  /** By default, the kernel log. */
  readonly service?: string | undefined;
  readonly follow: boolean;
  /** The number of earlier lines of a service's log; -1 for all. */
  readonly lastLines: number;
  readonly onLine: (line: string) => void;
  readonly signal: AbortSignal;
}

/** How many lines identify the place at which a log was cut. */
const anchorLength = 3;

/**
 * Reads a log line by line. If the control plane that proxies it goes down, the log is opened again through another and
 * continues after the last line. Throws `talos/proxy-failed` if there is no other.
 */
export async function readLogLines(
  client: Pick<TalosClient, 'dmesg' | 'logs'>,
  { service, follow, lastLines, onLine, signal }: LogRequest,
): Promise<void> {
  const read = async (request: { follow: boolean; lastLines: number }, onEach: (line: string) => void) => {
    const chunks =
      service === undefined ? client.dmesg(request, { signal }) : client.logs({ service, ...request }, { signal });
    const [decoder, lines] = [new TextDecoder(), new LineSplitter(onEach)];
    for await (const chunk of chunks) lines.push(decoder.decode(chunk, { stream: true }));
    lines.end();
  };
  let anchor: readonly string[] = [];
  let isSkipping = false;
  for (;;) {
    const isAtAnchor = anchorFinder(anchor);
    try {
      await read({ follow, lastLines: anchor.length === 0 ? lastLines : -1 }, (line) => {
        if (isSkipping) isSkipping = !isAtAnchor(line);
        else {
          anchor = [...anchor, line].slice(-anchorLength);
          onLine(line);
        }
      });
      return;
    } catch (thrown) {
      if (!(thrown instanceof Fault) || thrown.code !== 'talos/proxy-failed') throw thrown;
    }
    // The place is gone if the machine itself has rebooted. This read also fails if no control plane is left.
    const isAt = anchorFinder(anchor);
    isSkipping = false;
    await read({ follow: false, lastLines: -1 }, (line) => {
      isSkipping ||= isAt(line);
    });
  }
}

/** Returns a function that is given one line after another, and reports when the last ones equal `anchor`. */
function anchorFinder(anchor: readonly string[]): (line: string) => boolean {
  let recent: readonly string[] = [];
  return (line) => {
    recent = [...recent, line].slice(-anchor.length);
    return anchor.length > 0 && anchor.every((one, at) => one === recent[at]);
  };
}
