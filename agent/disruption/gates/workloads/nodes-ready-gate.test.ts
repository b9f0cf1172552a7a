import { describe, expect, it } from 'vitest';
import { describeNotReadyNodes } from './nodes-ready-gate.ts';

const node = (name: string, status: 'True' | 'Unknown') => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name },
  status: { conditions: [{ type: 'Ready', status, reason: status === 'True' ? 'KubeletReady' : 'NodeStatusUnknown' }] },
});

describe('describeNotReadyNodes', () => {
  it('considers every node except those that are going down', () => {
    const nodes = [node('cp-1', 'Unknown'), node('cp-2', 'True'), node('node-1', 'True')];
    expect(describeNotReadyNodes(nodes, ['cp-1'])).toBeUndefined();
    expect(describeNotReadyNodes(nodes, ['cp-2', 'node-1'])).toBe('Node cp-1: NodeStatusUnknown');
  });
});
