import { defineFault, faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { MachinePower } from '../../pxe/index.ts';
import { type BootMenuTarget, decideMenuKey, menuKeys, parseBootMenu } from '../../talos/index.ts';

const entryNotSelected = defineFault<{ name: string; version: string; why: string }>('rack/entry-not-picked', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, version, why }) => `Cannot select Talos ${version} in the boot menu of ${name}: ${why}`,
  state: () => 'No entry was selected, and the disk is unchanged. The machine may be powered off.',
  remedy: ({ name }) =>
    `Power-cycle the machine, select the entry on its console, then run rackwright rollback ${name}.`,
});

/** Delay before power-on, while the power supply discharges and the BMC replays console output from earlier boots. */
const powerOffDelay: Millis = seconds(10);
/** The firmware of a large server can take ten minutes. */
const menuTimeout: Millis = minutes(15);
const maxConsoleLength = 65_536;

export interface MenuBoot {
  readonly name: string;
  readonly power: Required<Pick<MachinePower, 'on' | 'followConsole'>>;
  readonly wanted: BootMenuTarget;
  readonly clock: Pick<Clock, 'sleep'>;
}

/**
 * Powers on a machine that is off and selects a boot menu entry over its serial console. Fault `rack/entry-not-picked`.
 */
export async function bootFromMenu({ name, power, wanted, clock }: MenuBoot, stop: AbortSignal): Promise<void> {
  const [decided, over] = [new AbortController(), new AbortController()];
  const signal = AbortSignal.any([stop, decided.signal]);
  const seen = {
    isOn: false,
    text: '',
    pressedAt: 0,
    key: '',
    why: 'the serial console showed no interactive boot menu',
  };
  const giveUp = (why: string) => {
    seen.why = why;
    decided.abort();
  };
  const onText = (text: string, press: (keys: string) => void) => {
    if (!seen.isOn || signal.aborted) return;
    seen.text = (seen.text + text).slice(-maxConsoleLength);
    const menu = parseBootMenu(seen.text);
    // Send one key at a time, and wait for the selection to move.
    if (menu === undefined || menu.selected === seen.pressedAt) return;
    seen.pressedAt = menu.selected;
    seen.key = decideMenuKey(menu, wanted) ?? '';
    if (seen.key === '') giveUp(`the menu shows ${[...menu.rows.values()].join('; ')}`);
    else press(seen.key);
    if (seen.key === menuKeys.boot) decided.abort();
  };
  const following = power
    .followConsole(onText, over.signal)
    .catch((thrown: unknown) => giveUp(faultFrom(thrown).message));
  try {
    await clock.sleep(powerOffDelay, signal);
    seen.isOn = !signal.aborted;
    if (seen.isOn) await power.on(stop);
    await clock.sleep(scaleTimeout(menuTimeout), signal);
    if (seen.key !== menuKeys.boot) throw entryNotSelected({ name, version: wanted.version, why: seen.why });
    // Keep the console open until the last key has arrived.
    await clock.sleep(seconds(5), stop);
  } finally {
    over.abort();
    await following;
  }
}
