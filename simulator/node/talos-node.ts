import { timestampFromDate } from '@bufbuild/protobuf/wkt';
import type { Millis } from '../../core/values/millis.ts';
import { Code } from '../../talos/gen/common/common_pb.ts';
import {
  MachineStatusEvent_MachineStage as MachineStage,
  MachineStatusEventSchema,
  SequenceEvent_Action as SequenceAction,
  SequenceEventSchema,
  ServiceStateEvent_Action as ServiceAction,
  ServiceStateEventSchema,
} from '../../talos/gen/machine/event_pb.ts';
import type { PowerAction } from '../api/power-action.ts';
import type { ResponseDelay } from '../api/response-delay.ts';
import type { NodeConfig } from '../config/node-config.ts';
import type { SimDisk } from '../disk/sim-disk.ts';
import { resourcesOf } from '../resources/node-resources.ts';
import { ResourceTable } from '../resources/resource-table.ts';
import { pace } from '../time/pace.ts';
import { LineLog } from './line-log.ts';
import { NodeEvents } from './node-events.ts';
import { NodeImages } from './node-images.ts';
import type { NodeFacts, NodeView, ServiceState, Stage, TalosHost } from './talos-host.ts';

/** The state of one Talos boot, from kernel start to the next reboot. */
export class TalosNode implements NodeView {
  readonly host: TalosHost;
  readonly version: string;
  readonly resources: ResourceTable;
  readonly services = new Map<string, ServiceState>();
  isConfigured = false;
  stage: Stage = 'booting';
  config: NodeConfig | undefined;
  cidrs: readonly string[] = [];
  unmet: NodeFacts['unmet'] = [
    { name: 'time', reason: "resource TimeStatuses.v1alpha1.talos.dev(runtime/node@undefined) doesn't exist" },
    { name: 'network', reason: 'waiting on: address, connectivity, etc-files, hostname' },
    { name: 'services', reason: 'apid not running, machined not running, kubelet not running' },
  ];
  etcdMemberId: bigint | undefined;
  /** Logical volumes, as the device mapper names them. */
  readonly mappedDevices: string[] = [];
  heldVip: string | undefined;
  /** The node is unreachable on the VIP until it reboots. */
  isUnreachableOnVip = false;
  isEtcdCutOff = false;
  /** How long the Talos API waits before it handles a call, by method name. */
  responseDelay: ResponseDelay | undefined;
  staticPods: NodeFacts['staticPods'] = {};
  /** New with each boot. */
  readonly bootId: string;
  readonly events: NodeEvents;
  readonly kernelLog = new LineLog();
  readonly logs = new Map<string, LineLog>();
  readonly images: NodeImages;
  /** The config was applied in try mode during maintenance, and is not persisted. */
  isOnTrial = false;
  /** The boot entry that was started; `undefined` after a network boot and with GRUB. */
  readonly bootedEntry: string | undefined;
  /**
   * This boot's copy of the META partition, by key. Once Talos has found META, it keeps it until the reboot, whatever
   * happens to the disk.
   */
  meta: ReadonlyMap<number, Uint8Array> | undefined;
  /** The node has learned the etcd endpoints from the Kubernetes API, and keeps them until the reboot. */
  knowsMembers = false;
  /** The config that was persisted to disk during this boot. */
  kept: string | undefined;
  /** A pending try-mode rollback to `before`. Aborting the timer keeps the current config. */
  trial: { readonly before: NodeConfig; readonly timer: AbortController } | undefined;
  /** An accepted config is waiting for its reboot. */
  isRebootDue = false;
  /** Renews the API certificate. Talos does so twice a day, and when its address changes or its clock jumps. */
  renewCertificate: () => Promise<void> = () => Promise.resolve();
  readonly #accepted = Promise.withResolvers<NodeConfig>();
  readonly #action = Promise.withResolvers<PowerAction>();
  readonly #startedAt: Millis;
  #linkChange = Promise.withResolvers<undefined>();
  #isHeld = false;
  #lastPublished = '';

  constructor(host: TalosHost, version: string, bootedEntry: string | undefined) {
    this.host = host;
    this.#startedAt = host.clock.monotonic();
    this.images = new NodeImages(host.clock);
    this.version = version;
    this.bootedEntry = host.machine.bootLoader === 'grub' ? undefined : bootedEntry;
    this.meta = this.systemDisk?.install?.meta;
    this.resources = new ResourceTable(host.clock);
    this.events = new NodeEvents(host);
    this.bootId = this.events.newActor();
    this.say(`Linux version (simulated), Talos ${version}`);
    this.change({});
  }

  get hostname(): string {
    return this.config?.hostname?.split('.')[0] ?? `talos-${this.host.machine.mac.slice(9).replaceAll(':', '')}`;
  }

  /** Its first address, without the prefix length. */
  get address(): string {
    return this.cidrs[0]?.split('/')[0] ?? this.host.machine.leasedAddress;
  }

  get systemDisk(): SimDisk | undefined {
    return this.host.disks.find((disk) => disk.install !== undefined);
  }

  /** Changes META. Talos writes its whole in-memory copy, overwriting anything that an installer has stored. */
  writeMeta(change: (meta: Map<number, Uint8Array>) => void): void {
    const meta = new Map(this.meta);
    change(meta);
    const install = this.systemDisk?.install;
    if (install !== undefined) install.meta = meta;
    this.meta = meta;
    this.change({});
  }

  /** Resolves when a config is applied in maintenance mode. */
  get accepted(): Promise<NodeConfig> {
    return this.#accepted.promise;
  }

  /** Resolves when a power action is accepted. */
  get action(): Promise<PowerAction> {
    return this.#action.promise;
  }

  accept(config: NodeConfig): void {
    this.#accepted.resolve(config);
  }

  /**
   * Starts a power action. If another one is running, only a LOCKED event reports that this one will not. Any action
   * takes over from an incomplete boot; a shutdown does because its call requests it (`WithTakeover` in
   * v1alpha1_server.go of Talos v1.14.1).
   */
  act(action: PowerAction): void {
    if (!this.#isHeld) {
      this.#isHeld = true;
      this.#action.resolve(action);
      return;
    }
    const { sequence, actorId } = action;
    const error = { code: Code.LOCKED, message: 'locked' };
    void this.host.clock
      .sleep(pace.lockWait)
      .then(() => this.events.publish(SequenceEventSchema, { sequence, action: SequenceAction.NOOP, error }, actorId));
  }

  /** Writes a Talos log line to the kernel log and the serial console. */
  say(text: string): void {
    const { clock } = this.host;
    this.kernelLog.write(`user: warning: [${clock.now().toISOString()}]: [talos] ${text}`);
    const uptime = (clock.monotonic() - this.#startedAt) / 1000;
    this.host.console(`[${uptime.toFixed(6).padStart(12)}] [talos] ${text}`);
  }

  /** Whether the active config takes the node's only link down. */
  get isCutOff(): boolean {
    return this.config?.linksDown.includes(this.host.machine.link) === true;
  }

  /** Resolves when `isMemberLeaderless` changes. */
  get linkChanged(): Promise<undefined> {
    return this.#linkChange.promise;
  }

  /** Applies a state change. All changes go through here so that resource watches and events see them. */
  change(facts: Partial<NodeFacts>): void {
    const wasCutOff = this.isCutOff;
    Object.assign(this, facts);
    if (this.isCutOff !== wasCutOff) {
      this.#linkChange.resolve(undefined);
      this.#linkChange = Promise.withResolvers();
    }
    this.resources.show(resourcesOf(this));
    const { stage, unmet } = this;
    const now = JSON.stringify([stage, unmet]);
    if (now === this.#lastPublished) return;
    this.#lastPublished = now;
    this.events.publish(MachineStatusEventSchema, {
      stage: MachineStage[stage.toUpperCase().replace(' ', '_') as keyof typeof MachineStage],
      status: { ready: unmet.length === 0, unmetConditions: unmet.map((condition) => ({ ...condition })) },
    });
    this.say(`machine is ${stage}${unmet.map(({ reason }) => `, ${reason}`).join('')}`);
  }

  setService(id: string, state: string, message: string, healthy?: boolean): void {
    const since = this.host.clock.now();
    this.services.set(id, { id, state, message, healthy, since });
    this.logOf(id).write(`${since.toISOString()} ${state}: ${message}`);
    this.say(`service[${id}](${state}): ${message}`);
    this.events.publish(ServiceStateEventSchema, {
      service: id,
      action: ServiceAction[state.toUpperCase() as keyof typeof ServiceAction],
      message,
      health: {
        unknown: healthy === undefined,
        healthy: healthy === true,
        lastMessage: '',
        lastChange: timestampFromDate(since),
      },
    });
    this.change({});
  }

  logOf(service: string): LineLog {
    const log = this.logs.get(service) ?? new LineLog();
    this.logs.set(service, log);
    return log;
  }
}
