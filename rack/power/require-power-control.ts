import { defineFault } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { MachinePower } from '../../pxe/index.ts';

const noPowerControl = defineFault<{ name: string }>('rack/nobody-switches', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name }) => `No power control is configured for ${name}`,
  state: () => 'No power action was taken.',
  remedy: ({ name }) =>
    `Set bmc or power for ${name} in the rack file. A BMC also needs credentials: rackwright power login.`,
});

/** Returns a machine's power control, or throws fault `rack/nobody-switches`. */
export function requirePowerControl(
  { name }: Pick<MachineSpec, 'name'>,
  power: MachinePower | undefined,
): MachinePower {
  if (power === undefined) throw noPowerControl({ name });
  return power;
}
