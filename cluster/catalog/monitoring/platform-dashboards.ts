import type { Dashboard } from './dashboard-json.ts';

export const storageDashboard: Dashboard = {
  id: 'storage',
  title: 'LINSTOR and DRBD',
  panels: [
    [
      'Pool usage',
      'percentunit',
      '1 - sum by (node, storage_pool) (linstor_storage_pool_capacity_free_bytes{driver!="DISKLESS"}) / sum by (node, storage_pool) (linstor_storage_pool_capacity_total_bytes)',
    ],
    ['Replicas by state', 'short', 'sum by (drbd_device_state) (drbd_device_state == 1)'],
    ['Connections by state', 'short', 'sum by (drbd_connection_state) (drbd_connection_state == 1)'],
    ['Replicas without quorum', 'short', 'sum by (node) (1 - drbd_device_quorum)'],
    ['Out of sync', 'bytes', 'sum by (node, name) (drbd_peerdevice_outofsync_bytes > 0)'],
    ['Error reports per hour', 'short', 'sum by (module) (increase(linstor_error_reports_count{module!=""}[1h]))'],
    ['Reads', 'Bps', 'sum by (node) (rate(drbd_device_read_bytes_total[5m]))'],
    ['Writes', 'Bps', 'sum by (node) (rate(drbd_device_written_bytes_total[5m]))'],
  ],
};

export const platformDashboard: Dashboard = {
  id: 'platform',
  title: 'Alerts and Flux',
  panels: [
    ['Firing alerts', 'short', 'count by (alertname) (ALERTS{alertstate="firing",severity=~"warning|critical"})'],
    ['Unreachable scrape targets', 'short', 'sum by (job) (1 - up)'],
    [
      'Flux objects that are not ready',
      'short',
      'count by (exported_namespace, name) (gotk_resource_info{ready!="True"})',
    ],
    [
      'Flux reconciliations',
      'ops',
      'sum by (controller, result) (rate(controller_runtime_reconcile_total{job="flux"}[5m]))',
    ],
  ],
};

export const agentDashboard: Dashboard = {
  id: 'agent',
  title: 'Rackwright agent',
  panels: [
    ['Problems', 'short', 'sum by (severity, kind) (rackwright_problems)'],
    ['Age of the newest etcd backup', 's', 'time() - (max(rackwright_backup_taken_seconds) > 0)'],
    ['Reachable machines', 'short', 'max by (node) (rackwright_node_up)'],
    ['Cordoned nodes', 'short', 'max by (node) (rackwright_node_cordoned)'],
  ],
};
