import { certManager } from './cert-manager/cert-manager.ts';
import { cilium } from './cilium/cilium.ts';
import { clickhouseOperator } from './clickhouse-operator/clickhouse-operator.ts';
import { clusterAgent } from './cluster-agent/cluster-agent.ts';
import { clusterApi } from './cluster-api/cluster-api.ts';
import type { Component } from './component.ts';
import { etcdOperator } from './etcd-operator/etcd-operator.ts';
import { ferretdb } from './ferretdb/ferretdb.ts';
import { fluentBit } from './fluent-bit/fluent-bit.ts';
import { gatewayApi } from './gateway-api/gateway-api.ts';
import { grafana } from './grafana/grafana.ts';
import { haproxy } from './haproxy/haproxy.ts';
import { ingressNginx } from './ingress-nginx/ingress-nginx.ts';
import { kafkaOperator } from './kafka-operator/kafka-operator.ts';
import { kamaji } from './kamaji/kamaji.ts';
import { kubeOvn } from './kube-ovn/kube-ovn.ts';
import { kubePrometheus } from './kube-prometheus/kube-prometheus.ts';
import { kubeStateMetrics } from './kube-state-metrics/kube-state-metrics.ts';
import { kubevirt } from './kubevirt/kubevirt.ts';
import { kubevirtCdi } from './kubevirt-cdi/kubevirt-cdi.ts';
import { linstor } from './linstor/linstor.ts';
import { localLvm } from './local-lvm/local-lvm.ts';
import { localZfs } from './local-zfs/local-zfs.ts';
import { loki } from './loki/loki.ts';
import { mariadbOperator } from './mariadb-operator/mariadb-operator.ts';
import { metallb } from './metallb/metallb.ts';
import { metricsServer } from './metrics-server/metrics-server.ts';
import { monitoring } from './monitoring/monitoring.ts';
import { multus } from './multus/multus.ts';
import { nats } from './nats/nats.ts';
import { network } from './network/network.ts';
import { nodeAgent } from './node-agent/node-agent.ts';
import { nodeExporter } from './node-exporter/node-exporter.ts';
import { objectstorageController } from './objectstorage-controller/objectstorage-controller.ts';
import { oncall } from './oncall/oncall.ts';
import { postgresOperator } from './postgres-operator/postgres-operator.ts';
import { rabbitmqOperator } from './rabbitmq-operator/rabbitmq-operator.ts';
import { rabbitmqTopology } from './rabbitmq-topology/rabbitmq-topology.ts';
import { redisOperator } from './redis-operator/redis-operator.ts';
import { seaweedfs } from './seaweedfs/seaweedfs.ts';
import { snapshotController } from './snapshot-controller/snapshot-controller.ts';
import { storage } from './storage/storage.ts';
import { verticalPodAutoscaler } from './vertical-pod-autoscaler/vertical-pod-autoscaler.ts';
import { victoriaMetrics } from './victoria-metrics/victoria-metrics.ts';

/** All components, starting with the network. */
export const catalog: readonly Component[] = [
  gatewayApi,
  cilium,
  kubeOvn,
  network,
  certManager,
  snapshotController,
  linstor,
  storage,
  localLvm,
  localZfs,
  nodeAgent,
  clusterAgent,
  metallb,
  multus,
  ingressNginx,
  haproxy,
  metricsServer,
  verticalPodAutoscaler,
  kubevirt,
  kubevirtCdi,
  kamaji,
  clusterApi,
  etcdOperator,
  kubePrometheus,
  victoriaMetrics,
  kubeStateMetrics,
  nodeExporter,
  loki,
  fluentBit,
  grafana,
  monitoring,
  objectstorageController,
  seaweedfs,
  postgresOperator,
  mariadbOperator,
  clickhouseOperator,
  kafkaOperator,
  rabbitmqOperator,
  rabbitmqTopology,
  redisOperator,
  nats,
  ferretdb,
  oncall,
];
