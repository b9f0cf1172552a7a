import { describe, expect, it } from 'vitest';
import { mergePatch, strategicMergePatch } from './kube-patch.ts';

const node = {
  metadata: { annotations: { old: 'yes' } },
  spec: { unschedulable: true },
  status: {
    conditions: [
      { type: 'Ready', status: 'True' },
      { type: 'DiskPressure', status: 'False' },
    ],
  },
};

describe('patches of the simulated Kubernetes API', () => {
  it('merge lists by key in a strategic merge patch, as talosctl uses to cordon', () => {
    const change = {
      metadata: { annotations: { old: null, 'talos.dev/cordoned': 'true' } },
      status: {
        $setElementOrder: [],
        conditions: [
          { type: 'Ready', status: 'False' },
          { type: 'DiskPressure', $patch: 'delete' },
        ],
      },
    };
    expect(strategicMergePatch(node, change)).toEqual({
      metadata: { annotations: { 'talos.dev/cordoned': 'true' } },
      spec: { unschedulable: true },
      status: { conditions: [{ type: 'Ready', status: 'False' }] },
    });
  });

  it('replace whole lists in a JSON merge patch', () => {
    const conditions = [{ type: 'Ready', status: 'False' }];
    expect(mergePatch(node, { status: { conditions } })).toMatchObject({ status: { conditions } });
  });
});
