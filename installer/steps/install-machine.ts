import { Fault, faultFrom } from '../../core/fault.ts';
import { identityMacs, type TalosObservation, writtenDisks } from '../../core/machines/machine.ts';
import type { Gate } from '../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, type StepHistory, todo, type Verdict } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { leftoverInstall, powerCycleRequired } from '../../rack/machines/machine-faults.ts';
import type { FindMachine } from '../../rack/machines/matching/find-machine.ts';
import { type DiskId, resolveDisk, systemIdOf } from '../../rack/machines/matching/resolve-disk.ts';
import { decodeMachineHistory, encodeMachineSnapshot, installStepId } from '../../rack/memory/machine-history.ts';
import { compareSchematic, renderBootActivity } from '../../talos/index.ts';
import type { InstallProgress } from './install-progress.ts';
import {
  diskChanged,
  installFailed,
  machineChanged,
  wrongSchematic,
  wrongSystemDisk,
  wrongVersion,
} from './installer-faults.ts';

export interface InstallMachine {
  readonly entry: MachineSpec;
  readonly talosVersion: string;
  /** The schematic that the installed image must have. Absent if the installer is not from an Image Factory. */
  readonly schematic?: string;
  /** The disk that the operator approved. */
  readonly approved: DiskId | undefined;
  /**
   * Set if a preflight check blocked the machine at planning time. Its disk is then not written in this run, even if
   * approved.
   */
  readonly refused?: Fault;
  readonly gates: readonly Gate<TalosObservation>[];
  readonly find: FindMachine;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly progress: InstallProgress;
  /** How many machines are installed in parallel. */
  readonly parallel: number;
  /** Applies the machine config. Talos then writes the disk by itself. */
  readonly configure: (observation: TalosObservation, signal: AbortSignal) => Promise<void>;
}

/**
 * Talos may take a moment to leave maintenance mode after accepting a config. No change for this long means that the
 * config had no effect.
 */
const noEffectTimeout: Millis = seconds(15);

/**
 * Installs Talos on one machine. It is done when the machine has rebooted from the approved disk, accepts the cluster
 * credentials and runs the rack file's version. Applying the config wipes that disk, so it is sent only once.
 */
export function installMachine(options: InstallMachine): Step {
  const { entry, talosVersion, schematic, approved, refused, gates, find, clock, progress, parallel, configure } =
    options;
  const { name } = entry;
  let unchangedSince: Millis | undefined;
  /** Whether this run has sent the config. */
  let isConfigSent = false;

  const installing = (observation: TalosObservation): Verdict<never> => {
    const { now } = progress.follow(observation);
    return blocked(`installing Talos ${talosVersion}${now === undefined ? '' : `: ${renderBootActivity(now)}`}`);
  };
  /** The status of a machine that is unreachable after its config was applied: it is installing or rebooting. */
  const unreachable = ({ message }: Fault): Verdict<never> =>
    blocked(
      progress.heard.isInstalled
        ? `installed; rebooting from disk: ${message}`
        : `config applied; installing or rebooting: ${message}`,
    );

  const checkInMaintenance = async (
    observation: TalosObservation,
    past: StepHistory,
    signal: AbortSignal,
    unchangedBefore?: Millis,
  ): Promise<Verdict<TalosObservation>> => {
    const { address, bootMark, stage, systemDisk, disks, links } = observation;
    if (stage === 'installing') return installing(observation);
    if (stage !== 'maintenance' || bootMark === '') return blocked(`in maintenance mode, still ${stage}`);
    if (past.uncertain && decodeMachineHistory(past).bootMark !== bootMark) {
      const lastWords = await progress.lastWords(observation, signal);
      const meta = systemDisk === undefined ? undefined : `/dev/${systemDisk}`;
      throw installFailed({ name, address, disk: approved ?? 'matching its selector', meta, lastWords });
    }
    if (systemDisk !== undefined) {
      if (past.uncertain) return blocked('has started writing its disk');
      throw leftoverInstall({ name, disk: `/dev/${systemDisk}` });
    }
    if (observation.holdsMeta) return blocked(powerCycleRequired(name));
    if (refused !== undefined) throw refused;
    const resolution = resolveDisk(entry.disk, disks);
    if (resolution.kind === 'none') return blocked('no disk matches its selector yet');
    const now = resolution.kind === 'one' ? resolution.id : resolution.kind;
    if (now !== approved) throw diskChanged({ name, approved: approved ?? 'none', now });
    const unprobed = resolution.kind === 'one' && writtenDisks(resolution.disk).find(({ isUnprobed }) => isUnprobed);
    if (unprobed) return blocked(`the contents of ${unprobed.path} have not been probed yet`);
    // The firmware may boot from any interface, including the one in the rack file if Talos did not report it.
    const macs = [...new Set([...(entry.mac === undefined ? [] : [entry.mac]), ...identityMacs({ links })])];
    const memory = { ...encodeMachineSnapshot({ bootMark, disk: approved, macs }), version: talosVersion };
    const waits = `in maintenance mode at ${address}`;
    if (!past.uncertain) return todo(waits, { found: observation, memory });
    unchangedSince = unchangedBefore ?? clock.monotonic();
    if (clock.monotonic() - unchangedSince < scaleTimeout(noEffectTimeout)) {
      return blocked(
        isConfigSent
          ? 'config applied; waiting for the install to start'
          : 'an earlier run applied the config; waiting to see whether the install starts',
      );
    }
    return todo(`${waits}; the config had no effect`, { found: observation, memory, untouched: true });
  };

  const checkConfigured = (observation: TalosObservation, past: StepHistory): Verdict<never> => {
    const { stage, bootMark, systemDisk, disks, version, image } = observation;
    const isSameBoot = decodeMachineHistory(past).bootMark === bootMark;
    // Talos always reboots after an install, so reaching the booting stage in the same boot means that it skipped the
    // install.
    if (isSameBoot && stage === 'booting') return blocked(`not installing: ${powerCycleRequired(name)}`);
    if (stage === 'installing' || isSameBoot) return installing(observation);
    if (stage !== 'booting' && stage !== 'running') return blocked(stage);
    const disk = disks.find((one) => one.name === systemDisk);
    if (disk === undefined) return blocked('reachable, but reports no system disk yet');
    const resolution = resolveDisk(entry.disk, disks);
    const expected =
      approved ?? (resolution.kind === 'one' ? resolution.id : `the disk matching its selector (${resolution.kind})`);
    const actual = systemIdOf(disk, disks) ?? disk.path;
    if (actual !== expected) throw wrongSystemDisk({ name, expected, actual });
    if (version !== talosVersion) throw wrongVersion({ name, expected: talosVersion, actual: version });
    // A machine that reports no schematic is accepted. One that reports a schematic must have the requested one.
    if (schematic !== undefined && image !== undefined && compareSchematic(image, schematic).kind !== 'same') {
      throw wrongSchematic({ name, expected: schematic, actual: image.schematic });
    }
    return done;
  };

  return defineStep<TalosObservation>({
    id: installStepId(name),
    title: `Install Talos ${talosVersion} on ${name}`,
    machine: name,
    after: [],
    timeout: minutes(30),
    once: true,
    turn: { of: 'install', limit: parallel },
    async check(past, signal) {
      const unchangedBefore = unchangedSince;
      unchangedSince = undefined;
      const observation = await find(entry, signal).catch((thrown: unknown) => {
        const fault = faultFrom(thrown);
        if (!past.uncertain || fault.kind !== 'environment') throw fault;
        return fault;
      });
      if (observation instanceof Fault) return unreachable(observation);
      if (observation.mode === 'configured') return checkConfigured(observation, past);
      return checkInMaintenance(observation, past, signal, unchangedBefore);
    },
    gates,
    async apply(found, signal) {
      const now = await find(entry, signal);
      const isSame = now.bootMark === found.bootMark && now.fingerprint === found.fingerprint;
      if (now.mode !== 'maintenance' || now.stage !== 'maintenance' || !isSame) throw machineChanged({ name });
      await configure(now, signal);
      isConfigSent = true;
    },
  });
}
