import { chooseFace } from '../../ui/renderers/choose-face.ts';
import type { World } from './world.ts';

/** Somebody sits before a terminal that can show a screen, and can press keys. */
export const isPersonThere = ({ out, input, env }: World): boolean =>
  input.isTTY === true && chooseFace({ isTty: out.isTTY === true, noTui: false, env }).kind === 'screen';
