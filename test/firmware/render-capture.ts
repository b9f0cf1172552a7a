import { describeDatagram } from '../../pxe/testdata/describe-datagram.fixture.ts';

type Line = Readonly<Record<string, unknown>>;

/**
 * Renders the exchange between a machine and the boot server as a comparable file: without transaction IDs, elapsed
 * seconds, ephemeral ports or retransmissions.
 */
export function renderCapture(title: string, lines: readonly Line[]): string {
  const records = lines.flatMap((line) => recordOf(line) ?? []);
  return `${[title, ...new Set(records)].join('\n\n')}\n`;
}

/** For HTTP boot, OVMF leaves one requested option (between 60 and 67) uninitialized. */
const unsetOption = /(363a3b3c)..(43616111)/;

function recordOf(line: Line): string | undefined {
  if (line['type'] === 'requested') {
    const { method, path, agent, host, range } = line as Record<string, string | undefined>;
    const named = agent?.replace(/(\d+\.\d+\.\d+)\+git\S*/, '$1');
    return [
      // The end of a one-time config URL differs on every boot.
      `< HTTP ${method} ${path?.replace(/^\/config\/.*/, '/config/*')}`,
      `  host ${host}`,
      `  user-agent ${named}`,
      ...(range === undefined ? [] : [`  range ${range}`]),
    ].join('\n');
  }
  const isReceived = line['type'] === 'received';
  const port = Number(isReceived ? line['on'] : line['from']);
  // Replies to read requests are skipped: they contain the file size, which changes with each kernel.
  if ((!isReceived && line['type'] !== 'sent') || (!isReceived && port !== 67 && port !== 4011)) return undefined;
  const { address, port: peerPort } = (isReceived ? line['from'] : line['to']) as { address: string; port: number };
  const bytes = new Uint8Array(Buffer.from(String(line['hex']).replace(unsetOption, '$1eb$2'), 'hex'));
  if (port !== 69) bytes.fill(0, 4, 10);
  const peer = `${address}:${[67, 68, 4011].includes(peerPort) ? peerPort : '*'}`;
  return [
    isReceived ? `< from ${peer} to port :${port}` : `> from port ${port} to ${peer}`,
    ...describeDatagram(port, bytes).map((text) => `  ${text}`),
    '  bytes',
    ...(
      Buffer.from(bytes)
        .toString('hex')
        .match(/.{1,96}/g) ?? []
    ).map((text) => `    ${text}`),
  ].join('\n');
}
