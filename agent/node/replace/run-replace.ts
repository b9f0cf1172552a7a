import type { ExitCode } from '../../../core/fault.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { isImmutableSetting } from '../../../rack/memory/check-settings.ts';
import type { RackPorts } from '../../../rack/run/open-rack.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { serveNetworkBoot } from '../../../rack/run/serve-network-boot.ts';
import { type NodeAddOptions, nodeAddSteps } from '../add/run-node-add.ts';
import { type ReplacePolicy, replaceMachine } from './replace-machine.ts';

export interface ReplaceOptions extends NodeAddOptions, ReplacePolicy {
  /** The name in the rack file, which the replacement takes over. */
  readonly machine: string;
}

/** Replaces a dead machine with another one under the same name and address. Never throws. */
export const runReplace = (options: ReplaceOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, replace);

const replace = (options: ReplaceOptions): RackJob => {
  const { spec } = options.rackFile;
  const entry = ensureMachine(spec, options.machine);
  return {
    isFixed: isImmutableSetting,
    steps: async (rack) => nodeAddSteps(rack),
    async work(rack) {
      // Fail before the old machine is removed if its replacement could not be booted.
      if (!options.readOnly) await serveNetworkBoot(rack);
      return replaceMachine(rack, entry, options);
    },
  };
};
