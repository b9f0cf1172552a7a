import type { Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { installDeps } from '../../../installer/plan/install-deps.ts';
import { writeAccessFile } from '../../../installer/steps/write-access-file.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** Step that removes the machine from the talosconfig, so that clients stop using it as an endpoint. */
export function removeTalosconfigEndpoint(rack: OpenRack, { name, address }: MachineSpec): Step {
  const { options } = rack;
  const { spec } = options.rackFile;
  const rackFile = {
    ...options.rackFile,
    spec: { ...spec, machines: spec.machines.filter((one) => one.name !== name) },
  };
  const { talosconfig } = installDeps({ ...rack, options: { ...options, rackFile } });
  const isNamed = new RegExp(`(?<![\\d.])${RegExp.escape(address)}(?![\\d.])`);
  const isCurrent = async (text: string) => !isNamed.test(text) && talosconfig.isCurrent(text);
  return writeAccessFile({ ...talosconfig, isCurrent, after: [] });
}
