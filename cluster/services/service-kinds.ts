import type { PlatformFacts } from '../catalog/platform-facts.ts';
import { bucket } from './kinds/data/bucket.ts';
import { clickhouse } from './kinds/data/clickhouse.ts';
import { ferretdb } from './kinds/data/ferretdb.ts';
import { kafka } from './kinds/data/kafka.ts';
import { mariadb } from './kinds/data/mariadb.ts';
import { nats } from './kinds/data/nats.ts';
import { postgres } from './kinds/data/postgres.ts';
import { rabbitmq } from './kinds/data/rabbitmq.ts';
import { redis } from './kinds/data/redis.ts';
import { disk } from './kinds/machines/disk.ts';
import { kubernetes } from './kinds/machines/kubernetes.ts';
import { vm } from './kinds/machines/vm.ts';
import { balancer } from './kinds/network/balancer.ts';
import { gateway } from './kinds/network/gateway.ts';
import { httpCache } from './kinds/network/http-cache.ts';
import { vpn } from './kinds/network/vpn.ts';
import type { ServiceChart, ServiceKind } from './service-kind.ts';

/** All service kinds. */
export const serviceKinds: readonly ServiceKind[] = [
  postgres,
  mariadb,
  ferretdb,
  redis,
  clickhouse,
  kafka,
  rabbitmq,
  nats,
  bucket,
  disk,
  vm,
  kubernetes,
  vpn,
  httpCache,
  balancer,
  gateway,
];

/** The charts of the kinds whose required components are all in the platform. */
export const offeredCharts = ({ has }: PlatformFacts): readonly ServiceChart[] =>
  serviceKinds.filter(({ needs }) => needs.every(has)).flatMap((kind) => (kind.first ? [kind.first, kind] : [kind]));
