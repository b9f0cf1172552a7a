import { describe, expect, it } from 'vitest';
import { seededRandom } from '../seeded-random.ts';
import { EtcdClusters } from './sim-etcd.ts';

const started = () => {
  const world = new EtcdClusters(seededRandom('etcd'));
  const { cluster, member } = world.bootstrap('ca', 'cp-1', '10.0.0.1');
  member.isUp = true;
  return { world, cluster, member };
};

describe('simulated etcd', () => {
  it('accepts one learner at a time', () => {
    const { cluster } = started();
    const second = cluster.addLearner('cp-2', '10.0.0.2')!;
    second.isUp = true;
    expect(cluster.addLearner('cp-3', '10.0.0.3')).toBeUndefined();
    expect(cluster.promote(second.id)).toBe(true);
    expect(cluster.addLearner('cp-3', '10.0.0.3')).toBeDefined();
  });

  it('loses quorum with half of the voters down, and then accepts no new member', () => {
    const { world, cluster, member } = started();
    const second = cluster.addLearner('cp-2', '10.0.0.2')!;
    second.isUp = true;
    cluster.promote(second.id);
    member.isUp = false;
    expect(cluster.hasQuorum).toBe(false);
    expect(cluster.addLearner('cp-3', '10.0.0.3')).toBeUndefined();
    expect(world.joinable('ca')).toBeUndefined();
  });

  it('replaces an earlier member of the same name', () => {
    const { cluster } = started();
    const old = cluster.addLearner('cp-2', '10.0.0.2')!;
    const rejoined = cluster.addLearner('cp-2', '10.0.0.22')!;
    expect([...cluster.members.keys()]).not.toContain(old.id);
    expect(rejoined.id).not.toBe(old.id);
  });

  it('becomes two clusters when it is bootstrapped twice', () => {
    const { world, cluster } = started();
    world.bootstrap('ca', 'cp-2', '10.0.0.2');
    expect(world.clusters).toHaveLength(2);
    expect(cluster.members.size).toBe(1);
  });

  it('raises its storage version once all members have run a newer etcd, which the older one then refuses', () => {
    const { cluster } = started();
    const [first, second] = [cluster.listed[0]!, cluster.addLearner('cp-2', '10.0.0.2')!];
    cluster.start(first, 'v1.14.5');
    expect([cluster.start(second, 'v1.13.9'), cluster.storageVersion]).toEqual([true, '3.6.0']);
    cluster.start(second, 'v1.14.5');
    expect([cluster.start(first, 'v1.13.9'), cluster.storageVersion]).toEqual([false, '3.7.0']);
  });

  it('rejects nodes with another CA', () => {
    expect(started().world.joinable('other')).toBeUndefined();
  });
});
