import type { ExitCode, FaultView } from './fault.ts';
import type { CheckStatus } from './plan/check-result.ts';
import type { PlanView } from './plan/plan-view.ts';
import type { StatusLine } from './status-line.ts';
import type { MacAddress } from './values/mac-address.ts';

/**
 * Everything that a renderer can show. The TUI, plain output and JSON output are derived from these events alone. Types
 * are named `noun.pastTense`. Released types and fields never change meaning, and never carry a secret.
 */
export type Event =
  | { type: 'run.started'; command: string; rack: string; machines: readonly { name: string; role: string }[] }
  | { type: 'boot.listening'; interface: string; address: string; services: readonly string[] }
  /** `machine` is the name in the rack file; absent for an unknown machine. `isHeld`: it is offered nothing. */
  | { type: 'boot.decided'; mac: MacAddress; machine?: string; firmware: string; decision: string; isHeld?: true }
  /** A request reached the DHCP or ProxyDHCP service. `isAnswered`: the machine was offered a boot file. */
  | {
      type: 'boot.asked';
      mac: MacAddress;
      service: 'dhcp' | 'proxyDhcp';
      message: 'discover' | 'request' | 'other';
      firmware: string;
      architecture: string;
      networkCard?: string;
      isAnswered: boolean;
    }
  /** A machine acquired this address. */
  | { type: 'boot.addressed'; mac: MacAddress; address: string }
  /** Firmware requested the size of a file that it is about to fetch. */
  | { type: 'file.probed'; address: string; file: string; protocol: 'tftp' | 'http'; bytes: number }
  | { type: 'file.started'; address: string; file: string; protocol: 'tftp' | 'http'; bytes: number }
  | {
      type: 'file.served';
      address: string;
      file: string;
      protocol: 'tftp' | 'http';
      bytes: number;
      complete: boolean;
      durationMillis?: number;
      /** TFTP transfer statistics. `options` are the negotiated options. */
      tftp?: {
        readonly blockSize: number;
        readonly windowSize: number;
        readonly resentBlocks: number;
        readonly options: Readonly<Record<string, string>>;
      };
    }
  /** `untold`: the number of further packets dropped since the last event of this type. */
  | { type: 'packet.dropped'; from: string; reason: string; untold?: number }
  /** A lease of the built-in DHCP server. `conflict`: another host uses the address, so it is withheld for a while. */
  | { type: 'lease.changed'; mac: string; address: string; state: 'given' | 'renewed' | 'released' | 'conflict' }
  | { type: 'machine.observed'; machine: string; address: string; stage: string }
  /** A machine was inspected without a rack file to name it. `about` summarizes its state and hardware. */
  | { type: 'machine.found'; mac: MacAddress; address: string; about: string }
  | { type: 'machine.held'; mac: MacAddress; address?: string; reason: string }
  /** A boot request used this machine's MAC address with a different UUID. Informational; emitted once per machine. */
  | { type: 'machine.claimed'; machine: string; reason: string }
  /** The result of one preflight check. Without `machine`, the check applies to the whole rack. */
  | {
      type: 'check.finished';
      check: string;
      machine?: string;
      status: CheckStatus;
      says: string;
      hint?: string;
      override?: string;
      /** The check cannot be overridden. */
      isFinal?: true;
    }
  /** A problem diagnosed in an existing cluster, with evidence. The plan that follows addresses it. */
  | { type: 'trouble.found'; kind: string; machine?: string; says: string; evidence: readonly string[] }
  /** A line of `rackwright status` appeared or was resolved. */
  | ({ type: 'status.changed'; isOver: boolean } & StatusLine)
  /** The newest etcd backup that the agent found. */
  | { type: 'backup.found'; path: string; takenAt: string }
  /** Repeated while the steps of a large plan are checked and their gates evaluated. */
  | { type: 'plan.progress'; done: number; total: number }
  | { type: 'plan.proposed'; plan: PlanView }
  /** A warning about the plan. It does not block the run. */
  | { type: 'plan.doubted'; reason: string }
  | { type: 'plan.approved'; plan: string }
  | { type: 'step.started'; step: string; title: string; machine?: string }
  /** `leftMillis`: time until the step times out; absent while its timeout is suspended. */
  | { type: 'step.waiting'; step: string; title: string; machine?: string; reason: string; leftMillis?: number }
  | { type: 'step.done'; step: string; title: string; machine?: string; alreadyDone: boolean }
  | { type: 'step.failed'; step: string; title: string; machine?: string; fault: FaultView }
  | { type: 'step.held'; step: string; title: string; machine?: string; because: string }
  /** A control request from another terminal, or one that was already in effect when the run started. */
  | { type: 'order.given'; order: 'pause' | 'resume' | 'abort' | 'lock' | 'unlock'; machine?: string; reason?: string }
  | { type: 'download.started'; what: string }
  | { type: 'file.written'; path: string; what: string }
  | { type: 'run.interrupted'; inFlight: readonly string[] }
  | { type: 'run.finished'; outcome: string; exitCode: ExitCode; next?: string; fault?: FaultView };

export type StampedEvent = Event & { readonly at: string };
export type Emit = (event: Event) => void;
