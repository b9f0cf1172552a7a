import { status } from '@grpc/grpc-js';
import { millis } from '../../core/values/millis.ts';
import { diffConfigs, readValues } from '../../talos/diff/diff-configs.ts';
import {
  type ApplyConfigurationRequest,
  ApplyConfigurationRequest_Mode as Mode,
} from '../../talos/gen/machine/machine_pb.ts';
import { findContract } from '../../talos/index.ts';
import { isLegacyMaintenance } from '../api/talos-access.ts';
import { Refusal } from '../api/talos-call.ts';
import { matchDisk } from '../disk/match-disk.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { isTalosAtLeast } from '../node/talos-release.ts';
import { pace } from '../time/pace.ts';
import { needsReboot } from './needs-reboot.ts';
import { type NodeConfig, readNodeConfig } from './node-config.ts';
import { unifiedDiff } from './unified-diff.ts';

export interface ApplyResult {
  /** The apply mode that was actually used. */
  readonly mode: Mode;
  readonly details: string;
  readonly takeEffect: () => void;
}

/** Handles ApplyConfiguration or throws a `Refusal`. In maintenance mode the config starts the installation. */
export function applyConfiguration(node: TalosNode, request: ApplyConfigurationRequest): ApplyResult {
  const { mode } = request;
  // Before 1.14, any request in another mode cancels a pending try-mode rollback, even if it is refused or a dry run.
  if (mode !== Mode.TRY && !isTalosAtLeast(node.version, 14)) cancelTryRollback(node);
  refuseMode(node, mode);
  if (node.stage === 'installing' || node.stage === 'rebooting' || node.isRebootDue) {
    throw new Refusal(status.FAILED_PRECONDITION, 'a configuration is being applied');
  }
  const read = readNodeConfig(new TextDecoder().decode(request.data), node.version);
  if ('problems' in read) throw invalid(read.problems);
  const { config } = read;
  // The install disk is validated only on a node that is not installed yet.
  const installDisk = config.install?.disk;
  if (
    node.systemDisk?.install?.config === undefined &&
    installDisk !== undefined &&
    config.arrays.length === 0 &&
    matchDisk(installDisk, node.host.disks) === undefined
  ) {
    throw invalid(['no disk matches the install disk selector']);
  }
  const taken = node.isConfigured ? applyWhileRunning(node, config, request) : applyInMaintenance(node, config, mode);
  return request.dryRun ? dryRunResult(taken, node.config, config, node.version) : taken;
}

/** The result of a dry run: the action that would be taken and the config diff. */
function dryRunResult(
  { mode, details }: ApplyResult,
  before: NodeConfig | undefined,
  { text }: NodeConfig,
  version: string,
): ApplyResult {
  const diff = before === undefined || encodesAlike(before.text, text, version) ? '' : unifiedDiff(before.text, text);
  const summary = details === '' ? '' : `${details} (skipped in dry-run).\n`;
  const shown = before === undefined ? '' : `Config diff:\n\n${diff === '' ? 'No changes.\n' : diff}`;
  return { mode, details: `Dry run summary:\n${summary}${shown}`, takeEffect: () => undefined };
}

/** Talos compares its own encodings, which keep the order of documents but not comments, the order of keys or zero values. */
function encodesAlike(one: string, other: string, version: string): boolean {
  const minor = findContract(version);
  if (minor === undefined) return false;
  const [left, right] = [one, other].map((text) => [...readValues(text, minor).keys()].join());
  const random = { bytes: (count: number) => new Uint8Array(count) };
  return left === right && diffConfigs(one, other, { minor, random }).length === 0;
}

function refuseMode(node: TalosNode, mode: Mode): void {
  const isRefused = isLegacyMaintenance(node)
    ? mode === Mode.NO_REBOOT || mode === Mode.STAGED
    : node.isConfigured && mode === Mode.REBOOT && isTalosAtLeast(node.version, 14);
  if (isRefused) throw new Refusal(status.UNIMPLEMENTED, `apply configuration mode ${mode} is not supported`);
}

function applyInMaintenance(node: TalosNode, config: NodeConfig, mode: Mode): ApplyResult {
  const isOld = isLegacyMaintenance(node);
  if (mode === Mode.STAGED) return { mode, details: 'Staged configuration', takeEffect: () => undefined };
  const used = isOld || mode === Mode.TRY ? mode : Mode.NO_REBOOT;
  return {
    mode: used,
    details: '',
    takeEffect: () => {
      // From 1.13 on, try mode still installs, then rolls back to the previous state: no config.
      node.isOnTrial = mode === Mode.TRY && !isOld;
      node.accept(config);
    },
  };
}

const applied: Readonly<Record<Mode, string>> = {
  [Mode.AUTO]: '',
  [Mode.NO_REBOOT]: 'Applied configuration without a reboot',
  [Mode.REBOOT]: 'Applied configuration with a reboot',
  [Mode.STAGED]: 'Staged configuration to be applied after the next reboot',
  [Mode.TRY]: "The config is applied in 'try' mode",
};

/**
 * Without a reboot, only the config that the simulated node reports changes; the rest takes effect at the next boot.
 */
function applyWhileRunning(node: TalosNode, config: NodeConfig, request: ApplyConfigurationRequest): ApplyResult {
  const { mode } = request;
  const before = node.config;
  // Talos 1.14 never reboots automatically: changes that need a reboot wait for the next one.
  const reason =
    before === undefined || isTalosAtLeast(node.version, 14) ? undefined : needsReboot(before.text, config.text);
  if (reason !== undefined && (mode === Mode.NO_REBOOT || mode === Mode.TRY)) {
    throw new Refusal(status.INVALID_ARGUMENT, `this config change can't be applied in immediate mode: ${reason}`);
  }
  const used = mode === Mode.AUTO ? (reason === undefined ? Mode.NO_REBOOT : Mode.REBOOT) : mode;
  const persist = () => {
    cancelTryRollback(node);
    node.kept = config.text;
    const install = node.systemDisk?.install;
    if (install !== undefined) install.config = config.text;
  };
  const takeEffect = () => {
    if (used === Mode.TRY) scheduleTryRollback(node, Number(request.tryModeTimeout?.seconds ?? 60n) * 1000);
    else persist();
    const trusted = node.config?.trusted.join();
    if (used === Mode.NO_REBOOT || used === Mode.TRY) node.change({ config });
    if (node.config?.trusted.join() !== trusted)
      void node.host.clock.sleep(pace.reloadTrust).then(() => node.renewCertificate());
    if (used === Mode.REBOOT) {
      node.isRebootDue = true;
      node.act({ sequence: 'reboot', actorId: node.events.newActor(), stage: 'rebooting', end: 'kexec' });
    }
  };
  return {
    mode: used,
    details: reason === undefined ? (applied[used] ?? '') : `Applied configuration with a reboot: ${reason}`,
    takeEffect,
  };
}

/**
 * Schedules the try-mode rollback to the current config. Since 1.14.3, a repeated try rolls back to the config from
 * before the first.
 */
function scheduleTryRollback(node: TalosNode, span: number): void {
  const earlier = isTalosAtLeast(node.version, 14, 3) ? node.trial?.before : undefined;
  const before = earlier ?? node.config;
  cancelTryRollback(node);
  if (before === undefined) return;
  const timer = new AbortController();
  node.trial = { before, timer };
  void node.host.clock.sleep(millis(span), timer.signal).then(() => {
    if (timer.signal.aborted) return;
    node.trial = undefined;
    node.change({ config: before });
  });
}

function cancelTryRollback(node: TalosNode): void {
  node.trial?.timer.abort();
  node.trial = undefined;
}

function invalid(problems: readonly string[]): Refusal {
  const lines = problems.map((one) => `\t* ${one}\n`).join('');
  return new Refusal(
    status.INVALID_ARGUMENT,
    `${problems.length} error${problems.length === 1 ? '' : 's'} occurred:\n${lines}`,
  );
}
