import type { Command } from 'commander';
import type { ExitCode } from '../../core/fault.ts';
import type { World } from './world.ts';

/** The context passed to every command. */
export interface Cli {
  readonly world: World;
  /** The command line as typed, shell-quoted. */
  readonly typed: string;
  /** Sets the command's exit code. */
  readonly end: (exitCode: ExitCode) => void;
}

/** Registers one command, with its options and action. */
export type AddCommand = (program: Command, cli: Cli) => void;
