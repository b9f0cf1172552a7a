import { create } from '@bufbuild/protobuf';
import { afterEach, describe, expect, it } from 'vitest';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { queryEtcdCluster } from '../../rack/access/etcd-cluster.ts';
import {
  EtcdMemberAlarm_AlarmType as AlarmType,
  EtcdAlarmListResponseSchema,
  EtcdStatusResponseSchema,
} from '../../talos/gen/machine/etcd_pb.ts';
import { EtcdMemberListResponseSchema } from '../../talos/gen/machine/machine_pb.ts';
import { connectTalos } from '../../talos/index.ts';
import { createCa } from '../../talos/keys/certificates/certificate.ts';
import { serveTalos } from '../../talos/testing/serve-talos.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { checkEtcd } from './check-etcd.ts';

const entry: MachineSpec = { name: 'cp-1', role: 'controlplane', address: '127.0.0.1', disk: { serial: 'S' } };
/** OpenSSL validates certificates against the real time. */
const clock = Object.assign(new VirtualClock(), { now: () => new Date() });

describe('checkEtcd', () => {
  let close = (): void => undefined;
  afterEach(() => close());

  /** The only control plane of a rack, whose etcd raises these alarms. */
  async function evaluate(alarms: readonly AlarmType[]) {
    const authority = await createCa({ kind: 'ed25519', organization: 'talos' }, { clock, random: trueRandom });
    const server = await serveTalos({
      authority,
      demandsClientCertificate: false,
      clock,
      machine: {
        etcdMemberList: (_, answer) =>
          answer(
            null,
            create(EtcdMemberListResponseSchema, { messages: [{ members: [{ id: 1n, hostname: 'cp-1' }] }] }),
          ),
        etcdStatus: (_, answer) =>
          answer(
            null,
            create(EtcdStatusResponseSchema, { messages: [{ memberStatus: { memberId: 1n, leader: 1n } }] }),
          ),
        etcdAlarmList: (_, answer) =>
          answer(
            null,
            create(EtcdAlarmListResponseSchema, {
              messages: [{ memberAlarms: alarms.map((alarm) => ({ memberId: 1n, alarm })) }],
            }),
          ),
      },
    });
    const client = connectTalos({ address: '127.0.0.1', port: server.port });
    close = () => {
      client.close();
      server.close();
    };
    const step = checkEtcd({
      queryEtcd: (signal) => queryEtcdCluster([entry], (_, use) => use(client), signal),
      after: [],
    });
    return step.check({ uncertain: false, confirmed: false }, new AbortController().signal);
  }

  it('is done when the members agree, have a leader and raise no alarm', async () => {
    expect(await evaluate([])).toEqual({ kind: 'done' });
  });

  it('waits while a member raises an alarm, and names it', async () => {
    expect(await evaluate([AlarmType.NOSPACE])).toEqual({
      kind: 'blocked',
      reason: mentioning('cp-1', 'NOSPACE'),
    });
  });

  it('does not treat an unknown alarm type as no alarm', async () => {
    expect(await evaluate([9 as AlarmType])).toMatchObject({
      kind: 'blocked',
      reason: mentioning('cp-1', 'EtcdAlarmList', 9),
    });
  });
});
