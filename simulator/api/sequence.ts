import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  PhaseEvent_Action as PhaseAction,
  PhaseEventSchema,
  SequenceEvent_Action as SequenceAction,
  SequenceEventSchema,
  TaskEvent_Action as TaskAction,
  TaskEventSchema,
} from '../../talos/gen/machine/event_pb.ts';
import type { NodeEvents } from '../node/node-events.ts';

/** A phase and its tasks. */
type Phase = readonly [phase: string, ...tasks: string[]];

const stopEverything: Phase = ['stopEverything', 'stopAllServices'];

/**
 * The phases of each sequence in Talos v1.13.9, split at the long-running ones. Reset, shutdown and upgrade were not
 * recorded and reuse the phases of a reboot.
 */
export const phases = {
  /** The last phase waits for a machine config. */
  initialize: [
    ['systemRequirements', 'enforceKSPPRequirements'],
    ['earlyServices', 'startContainerd', 'startUdevd', 'startMachined', 'startApid', 'startAuditd', 'startSyslogd'],
    ['usb', 'waitForUSB'],
    ['meta', 'reloadMeta'],
    ['config', 'loadConfig'],
  ],
  install: [
    ['env', 'setUserEnvVars'],
    ['install', 'install'],
  ],
  installed: [
    ['meta', 'reloadMeta'],
    ['saveMeta', 'flushMeta'],
    ['volumeFinalize', 'teardownLifecycle'],
    stopEverything,
  ],
  findDisk: [
    ['memorySizeCheck', 'memorySizeCheck'],
    ['diskSizeCheck', 'diskSizeCheck'],
  ],
  boot: [
    ['env', 'waitForCARoots', 'setUserEnvVars'],
    ['dbus', 'startDBus'],
    ['ephemeral', 'mountEphemeralPartition'],
    ['udevSetup', 'writeUdevRules'],
    ['userDisks', 'mountUserDisks'],
    ['userSetup', 'writeUserFiles'],
    ['startEverything', 'startAllServices'],
  ],
  leave: [['cleanup', 'stopAllPods']],
  left: [
    ['dbus', 'stopDBus'],
    ['stopServices', 'stopServicesForUpgrade'],
    ['umount', 'unmountPodMounts'],
    ['unmountBind', 'unmountSystemDiskBindMounts'],
    ['unmountSystem', 'unmountEphemeralPartition'],
    ['volumeFinalize', 'teardownLifecycle'],
    ['kexec', 'kexecPrepare'],
    stopEverything,
  ],
} as const satisfies Readonly<Record<string, readonly Phase[]>>;

/** Publishes the events of one Talos sequence. The constructor starts the sequence. */
export class Sequence {
  readonly #events: NodeEvents;
  readonly #name: string;
  readonly #actorId: string;
  #open: Phase | undefined;

  constructor(events: NodeEvents, name: string, actorId = '') {
    this.#events = events;
    this.#name = name;
    this.#actorId = actorId;
    this.#publish(SequenceAction.START);
  }

  /** Runs through these phases and leaves the last one open. */
  go(ahead: readonly Phase[]): this {
    for (const phase of ahead) {
      this.#tellPhase('STOP');
      this.#open = phase;
      this.#tellPhase('START');
    }
    return this;
  }

  end(): void {
    this.#tellPhase('STOP');
    this.#publish(SequenceAction.STOP);
  }

  fail(error: MessageInitShape<typeof SequenceEventSchema>['error']): void {
    this.#publish(SequenceAction.STOP, error);
  }

  #publish(action: SequenceAction, error?: MessageInitShape<typeof SequenceEventSchema>['error']): void {
    const event = { sequence: this.#name, action, ...(error === undefined ? {} : { error }) };
    this.#events.publish(SequenceEventSchema, event, this.#actorId);
  }

  #tellPhase(action: 'START' | 'STOP'): void {
    if (this.#open === undefined) return;
    const [phase, ...tasks] = this.#open;
    const emitTasks = () => {
      for (const task of tasks) {
        this.#events.publish(TaskEventSchema, { task, action: TaskAction[action] }, this.#actorId);
      }
    };
    if (action === 'STOP') emitTasks();
    this.#events.publish(PhaseEventSchema, { phase, action: PhaseAction[action] }, this.#actorId);
    if (action === 'START') emitTasks();
  }
}
