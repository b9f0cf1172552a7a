import { chooseRenderer } from '../../ui/renderers/choose-renderer.ts';
import type { World } from './world.ts';

/** Whether both input and output are a terminal that supports the TUI. */
export const isInteractiveTerminal = ({ out, input, env }: World): boolean =>
  input.isTTY === true && chooseRenderer({ isTty: out.isTTY === true, noTui: false, env }).kind === 'screen';
