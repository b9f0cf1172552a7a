import { readFile } from 'node:fs/promises';
import { afterEach, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { decodeEvent } from '../../talos/client/talos-event.ts';
import type { Event } from '../../talos/gen/machine/event_pb.ts';
import { connectTalos } from '../../talos/index.ts';
import { type LoneNode, startLoneNode } from '../lone-node.fixture.ts';
import { MessageQueue } from '../network/message-queue.ts';
import type { TalosNode } from '../node/talos-node.ts';

/** Formats an event as the recordings do (`sequence boot START`), skipping other event types. */
function lineOf(event: Event): string[] {
  const decoded = decodeEvent(event, { at: 'the lab', call: 'Events' });
  if (decoded?.type === 'sequence') return [`sequence ${decoded.sequence} ${decoded.action}`];
  if (decoded?.type === 'phase') return [`phase ${decoded.phase} ${decoded.action}`];
  return decoded?.type === 'task' ? [`task ${decoded.task} ${decoded.action}`] : [];
}

async function decoded({ events }: TalosNode): Promise<string[]> {
  const queue = new MessageQueue<Event>();
  events.follow({ tailEvents: -1, tailId: '', tailSeconds: 0, withActorId: '' }, queue)();
  queue.close();
  return (await Array.fromAsync(queue)).flatMap(lineOf);
}

/** The tasks of a phase run concurrently, so their order is not significant. */
function inOrder(lines: readonly string[]): string[] {
  const phases: string[][] = [[]];
  for (const line of lines) {
    if (!line.startsWith('task')) phases.push([]);
    phases.at(-1)?.push(line);
  }
  return phases.flatMap(([first = '', ...tasks]) => [first, ...tasks.toSorted()]).filter(Boolean);
}

const recorded = async (...names: readonly string[]) => {
  const texts = names.map((name) =>
    readFile(new URL(`../../test/recorded/talos/events/${name}.txt`, import.meta.url), 'utf8'),
  );
  return inOrder((await Promise.all(texts)).flatMap((text) => text.trim().split('\n')));
};

describe('simulated events compared with recordings of a real node', () => {
  let lone: LoneNode;
  afterEach(() => lone.close());

  it('follow the recorded order during an install', async () => {
    lone = await startLoneNode({ net: 108, talosVersion: 'v1.13.9', isInstalled: false });
    const { node } = lone;
    const next = lone.nextBoot();
    const client = connectTalos({ address: lone.address });
    await client.applyConfiguration({ config: lone.config, mode: 'AUTO' });
    client.close();
    await next;
    expect(inOrder(await decoded(node))).toEqual(await recorded('install'));
  });

  it('follow the recorded order during a boot from disk and a reboot', async () => {
    lone = await startLoneNode({ net: 108, talosVersion: 'v1.13.9', isInstalled: true });
    const { node } = lone;
    const client = connectTalos({ address: lone.address, keys: lone.keys });
    await client.bootstrap();
    while (node.stage !== 'running') await node.host.clock.sleep(millis(100));
    const next = lone.nextBoot();
    await client.reboot();
    client.close();
    await next;
    expect(inOrder(await decoded(node))).toEqual(await recorded('boot', 'reboot'));
  });
});
