import type { DrbdResponse } from '../core/node-agent/drbd-state.ts';
import {
  type DisksResponse,
  type NodeCommand,
  nodeCommand,
  type PoolResponse,
  type SurveyResponse,
} from '../core/node-agent/protocol.ts';
import { readDrbdState, reconnectDrbd } from './drbd/reconnect-drbd.ts';
import { examineNode, type NodeHealth } from './health/examine-node.ts';
import type { NodeHost } from './node-host.ts';
import { comparePool } from './pools/compare-pool.ts';
import { createPool, surveyPool } from './pools/create-pool.ts';
import { updatePool } from './pools/update-pool.ts';
import { inspectNodeDisks, wipeNodeDisks } from './wipe/wipe-disks.ts';

/** Parses and runs one command. Fault `node/unread`; also throws if the text is not a valid command. */
export async function runNodeCommand(
  host: NodeHost,
  text: string,
): Promise<DisksResponse | PoolResponse | SurveyResponse | DrbdResponse | NodeHealth> {
  const command: NodeCommand = nodeCommand.parse(JSON.parse(text));
  if (command.do === 'examine') return examineNode(host);
  if (command.do === 'empty') return wipeNodeDisks(host, command.disks, command.approved);
  if (command.do === 'compare') return comparePool(host, command.pool, command.disks);
  if (command.do === 'arrange') return updatePool(host, command.pool, command.disks);
  if (command.do === 'survey') return surveyPool(host, command.pool, command.disks);
  if (command.do === 'make') return createPool(host, command.pool, command.disks);
  if (command.do === 'listen') return readDrbdState(host);
  if (command.do === 'link') return reconnectDrbd(host, command.link);
  const { disks, obstacles } = await inspectNodeDisks(host, command.disks);
  return { disks, obstacles };
}
