/**
 * Streams the events of a Talos API over one connection; with `calls` it also makes calls continuously on it. Prints
 * `hears` with each event's type, and `broke off` with the fault code when the stream fails.
 */
import { millis } from '../../core/values/millis.ts';
import { connectTalos } from '../../talos/index.ts';
import { hangLimit } from '../runner/hang-limit.ts';

const [address = '', what] = process.argv.slice(2);
const client = connectTalos({ address });
await client.version({ deadline: millis(hangLimit) });
const listen = async () => {
  for await (const event of client.events()) process.stdout.write(`hears ${event.type}\n`);
};
const listening = listen().catch((fault: unknown) =>
  process.stdout.write(`broke off: ${(fault as { code: string }).code}\n`),
);
if (what === 'calls') {
  for (let isUp = true; isUp; ) isUp = await client.version().then(Boolean, () => false);
}
await listening;
client.close();
