import type { KubeObject } from '../../cluster/index.ts';
import type { Gate } from '../../core/plan/gate.ts';
import type { Plan, Step } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type UseKube } from '../../rack/access/cluster-access.ts';
import type { EtcdCluster } from '../../rack/access/etcd-cluster.ts';
import type { RecordConfig } from '../../rack/memory/config-recorder.ts';
import { installStepId } from '../../rack/memory/machine-history.ts';
import { resourceKinds, type TalosClient } from '../../talos/index.ts';
import type { LoadOptions } from '../bundle/rack-registry/load-bundle.ts';
import { type HandOffOptions, handOffPlan } from '../hand-off/hand-off-plan.ts';
import { type BootstrapEtcd, bootstrapEtcd, joinEtcd } from '../steps/bootstrap-etcd.ts';
import { checkEtcd } from '../steps/check-etcd.ts';
import { checkApi, checkNodes, checkSystemPods } from '../steps/check-kubernetes.ts';
import { checkMachineHealth, type ReadVitals } from '../steps/check-machine-health.ts';
import { fixKnownIssues } from '../steps/fix-known-issues.ts';
import { type GenerateSecretsDeps, generateSecrets } from '../steps/generate-secrets.ts';
import { type InstallMachine, installMachine } from '../steps/install-machine.ts';
import { type WriteAccessFile, writeAccessFile } from '../steps/write-access-file.ts';

/** The clients and files that install steps use. Each step receives only the part that it needs. */
export interface InstallDeps {
  readonly spec: RackSpec;
  readonly secrets: GenerateSecretsDeps;
  /** Opens an authenticated Talos client for one machine. Fault `installer/no-keys`. */
  readonly talos: <T>(entry: MachineSpec, use: (client: TalosClient) => Promise<T>) => Promise<T>;
  readonly recordConfig: RecordConfig;
  /** Shows the operator a warning that does not stop the run. */
  readonly warn: (remark: string) => void;
  readonly machine: (name: string) => InstallMachine;
  readonly vitals: ReadVitals;
  readonly etcd: Pick<BootstrapEtcd, 'queryEtcd' | 'bootstrap'>;
  /** Reads the state of etcd from these control planes. */
  readonly etcdCluster: (controlPlanes: readonly MachineSpec[], signal: AbortSignal) => Promise<EtcdCluster>;
  readonly talosconfig: Omit<WriteAccessFile, 'after'>;
  readonly kubeconfig: Omit<WriteAccessFile, 'after'>;
  readonly kube: UseKube;
  /** Guards the steps that depend on this computer's clock. */
  readonly ownClock: Gate;
  /** For an air-gapped rack: the step that fills the registries on the control planes. */
  readonly loadRegistries?: (options: LoadOptions) => Step;
}

/** The install plan, from machines in maintenance mode to a cluster managed by Flux. */
export function installPlan(deps: InstallDeps, flux: Pick<HandOffOptions, 'manifest' | 'run' | 'hasVolumes'>): Plan {
  const { spec, secrets, machine, vitals, etcd, etcdCluster, talosconfig, kubeconfig, kube } = deps;
  const gates = [deps.ownClock];
  const controlPlanes = spec.machines.filter((entry) => entry.role === 'controlplane');
  const workers = spec.machines.filter((entry) => entry.role === 'worker');

  const install = (entries: readonly MachineSpec[], after: readonly string[]): Plan =>
    entries.map((entry) => ({ ...installMachine(machine(entry.name)), after }));
  const health = spec.machines.map((entry) =>
    checkMachineHealth(entry, {
      find: machine(entry.name).find,
      vitals,
      spec,
      after: [installStepId(entry.name), 'bootstrap-etcd'],
    }),
  );
  const bootstrapObjects = async (signal: AbortSignal): Promise<readonly KubeObject[]> => {
    const { manifests } = resourceKinds;
    const [first] = controlPlanes;
    const listed =
      first === undefined ? [] : await deps.talos(first, (client) => client.cosiList(manifests, { signal }));
    return listed.flatMap((manifest) => manifests.spec.parse(manifest.spec)) as readonly KubeObject[];
  };
  const loading = deps.loadRegistries?.({ after: ['nodes'], use: 'install' });
  const beforeFlux = [spec.cluster.cni === 'none' ? 'nodes' : 'system-pods', ...(loading ? [loading.id] : [])];
  return [
    { ...generateSecrets(secrets), gates },
    { ...writeAccessFile({ ...talosconfig, after: ['secrets'] }), gates },
    // Depend on the talosconfig so that an unwritable folder is noticed before any disk is written.
    ...install(controlPlanes, ['secrets', 'talosconfig']),
    {
      ...bootstrapEtcd({ controlPlanes, after: controlPlanes.map((entry) => installStepId(entry.name)), ...etcd }),
      gates,
    },
    joinEtcd({ controlPlanes, after: ['bootstrap-etcd'], queryEtcd: etcd.queryEtcd }),
    // A worker's Talos API opens once it reaches a control plane at the VIP, which needs etcd. This also keeps worker
    // disks untouched if the control plane does not come up.
    ...install(workers, ['bootstrap-etcd']),
    fixKnownIssues({
      spec,
      talos: deps.talos,
      recordConfig: deps.recordConfig,
      warn: deps.warn,
      after: ['bootstrap-etcd', ...workers.map(({ name }) => installStepId(name))],
    }),
    ...health,
    writeAccessFile({ ...kubeconfig, after: ['bootstrap-etcd'] }),
    checkApi({ kube, after: ['kubeconfig', 'join-etcd'] }),
    checkEtcd({ queryEtcd: (signal) => etcdCluster(controlPlanes, signal), after: ['join-etcd'] }),
    checkNodes({ kube, spec, after: ['kubernetes-api', 'etcd-health', ...health.map((step) => step.id)] }),
    ...(spec.cluster.cni === 'none' ? [] : [checkSystemPods({ kube, bootstrapObjects, after: ['nodes'] })]),
    ...(loading ? [loading] : []),
    ...handOffPlan({ spec, kube, ...flux, after: beforeFlux }),
  ];
}
