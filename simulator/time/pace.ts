import { millis, seconds } from '../../core/values/millis.ts';

/**
 * Durations at speed 1. They are about a tenth of those of a real rack, except for the firmware backoffs, which are
 * EDK2's own.
 */
export const pace = {
  powerOnSelfTest: seconds(1),
  /** How long firmware collects DHCP offers; EDK2 takes about 3.5 s. */
  offerWindow: millis(400),
  /** Waits after each DISCOVER (EDK2 PxeBcImpl: 4, 8, 16, 32). */
  discoverBackoff: [seconds(4), seconds(8), seconds(16), seconds(32)],
  /** Waits after each REQUEST and after each query to port 4011. */
  requestBackoff: [seconds(1), seconds(2), seconds(3), seconds(4)],
  /** TFTP retransmission timeout and number of attempts (EDK2: 4 s, 6 tries). */
  tftpTimeout: seconds(1),
  tftpTries: 6,
  httpTimeout: seconds(10),
  kernelBoot: millis(1200),
  /** From accepting a config until the maintenance API stops. */
  configTakeover: millis(300),
  pullInstaller: millis(2500),
  writeDisk: millis(3500),
  shutdown: millis(700),
  /** Until NTP corrects a skewed clock. */
  reachTimeServer: seconds(3),
  /** How long a bootstrap waits for time sync; 5 s in Talos. */
  bootstrapClockWait: millis(500),
  kexec: millis(1500),
  /** Delay before rebooting after a fatal error; 10 s in Talos. */
  panicReboot: seconds(1),
  /** How long a power action waits for the sequencer lock; 1 min in Talos. */
  lockWait: seconds(6),
  /** Cordoning, draining and stopping all pods. */
  drain: millis(800),
  startServices: millis(600),
  /** Interval at which a node polls for trustd, etcd or the Kubernetes API. */
  lookAgain: millis(300),
  startEtcd: millis(900),
  /** Dial timeout for the local etcd member; 5 s in Talos. */
  etcdDialTimeout: millis(500),
  /** Without a leader, a real read fails after 14 s and a membership change after 2 s. */
  etcdReadTimeout: millis(1400),
  etcdRefuses: millis(200),
  /** Until the etcd health check detects lost quorum. */
  noticeLostQuorum: millis(1500),
  /** Leaving the etcd cluster; 5 s in Talos. */
  leaveEtcd: millis(500),
  promoteLearner: millis(1000),
  /** From a config with other CAs until apid and the API server use them. Not scaled down. */
  reloadTrust: seconds(4),
  startControlPlane: millis(1200),
  /** The real kubelet's interval. */
  renewLease: seconds(10),
  startKubelet: millis(800),
  /** From the CNI being installed until the node is Ready. */
  startPodNetwork: millis(1500),
} as const;
