import type { EndsAnswer } from '../core/node-agent/drbd-ends.ts';
import {
  type DisksAnswer,
  type Order,
  order,
  type PoolAnswer,
  type SurveyAnswer,
} from '../core/node-agent/protocol.ts';
import { emptyDisks, lookAtDisks } from './emptying/empty-disks.ts';
import { examineNode, type NodeHealth } from './health/examine-node.ts';
import { listenToDrbd, mendLink } from './links/mend-link.ts';
import type { NodeWorld } from './node-world.ts';
import { arrangePool } from './pools/arrange-pool.ts';
import { comparePool } from './pools/compare-pool.ts';
import { makePool, surveyPool } from './pools/make-pool.ts';

/** Parses and runs one command. Fault `node/unread`; also throws if the text is not a valid command. */
export async function carryOut(
  world: NodeWorld,
  text: string,
): Promise<DisksAnswer | PoolAnswer | SurveyAnswer | EndsAnswer | NodeHealth> {
  const asked: Order = order.parse(JSON.parse(text));
  if (asked.do === 'examine') return examineNode(world);
  if (asked.do === 'empty') return emptyDisks(world, asked.disks, asked.approved);
  if (asked.do === 'compare') return comparePool(world, asked.pool, asked.disks);
  if (asked.do === 'arrange') return arrangePool(world, asked.pool, asked.disks);
  if (asked.do === 'survey') return surveyPool(world, asked.pool, asked.disks);
  if (asked.do === 'make') return makePool(world, asked.pool, asked.disks);
  if (asked.do === 'listen') return listenToDrbd(world);
  if (asked.do === 'link') return mendLink(world, asked.link);
  const { disks, obstacles } = await lookAtDisks(world, asked.disks);
  return { disks, obstacles };
}
