import { expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { noCluster } from '../access/cluster-access.ts';
import { parseRackFile } from '../file/parse-rack-file.ts';
import { recordFoundCluster } from '../memory/found-cluster.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { detectVolumes } from './detect-volumes.ts';
import type { OpenRack } from './open-rack.ts';

const { spec } = parseRackFile(
  'rack.yaml',
  `
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: rack-7
talos: { version: v1.13.9 }
kubernetes: { version: v1.34.1 }
network: { interface: eth1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
boot: { uki: { amd64: a.efi } }
cluster: { cni: none }
machines:
  - { name: n1, role: controlplane, mac: '52:54:00:00:00:01', address: 10.0.0.1, disk: { serial: S1 } }
flux: { manifest: install.yaml, source: { kind: OCIRepository, url: 'oci://r/x', tag: latest } }
platform: { profile: minimal, with: [loki] }`,
);

const claim = (storageClassName: string, phase: string) => ({ spec: { storageClassName }, status: { phase } });

it.each([
  ['a bound replicated claim', [claim('replicated', 'Bound')], true],
  ['a pending one', [claim('replicated', 'Pending')], false],
  ['a claim of another class', [claim('nfs', 'Bound')], false],
  ['no Kubernetes', undefined, false],
])('knows of working volumes in a found cluster with %s: %j, %s', async (_, claims, expected) => {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: new VirtualClock() });
  await recordFoundCluster(journal, spec);
  const memory = rackMemory(journal);
  const kube = async () => claims ?? Promise.reject(noCluster({ rack: 'lab' }));
  await detectVolumes({ journal, memory, cluster: { kube }, options: { rackFile: { spec } } } as unknown as OpenRack);
  expect(memory.hasVolumes()).toBe(expected);
});
