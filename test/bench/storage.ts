import { storageApply } from '../../agent/storage/pools/run-storage-apply.ts';
import { StorageRack } from '../fakes/storage-rack.ts';

/**
 * `npm run bench:storage`: measures `storage apply` up to its confirmation prompt, for a machine class whose nodes
 * respond instantly.
 */
const nodes = 100;
const disks = Array.from({ length: 12 }, (_, at) => `${at < 4 ? 'a' : 'b'}${at}`);
const pools = [{ disks: { model: 'a' } }, { name: 'bulk', kind: 'zfs', mirror: true, disks: { model: 'b' } }];
const goalMillis = 1000;

const readings: number[] = [];
for (let run = 0; run < 5; run++) {
  const rack = new StorageRack({ nodes, disks, pools });
  const startedAt = performance.now();
  const end = await rack.run((options) => storageApply({ ...options, approval: { ...options.approval, yes: false } }));
  readings.push(performance.now() - startedAt);
  const planned = rack.events
    .find((event) => event.type === 'plan.proposed')
    ?.plan.machines.flatMap(({ pool = [] }) => pool);
  if (planned?.length !== nodes * disks.length) throw new Error(`not all disks are in the plan: ${end}`);
}
// A command runs once, so the first reading counts like the others.
const verdict = Math.max(...readings) < goalMillis ? 'met' : 'missed';
console.log(
  `plan for ${nodes} machines of ${disks.length} disks   ${readings.map((ms) => ms.toFixed(0)).join(', ')} ms`,
);
console.log(`goal: each under ${goalMillis} ms: ${verdict}`);
if (verdict === 'missed') process.exitCode = 1;
