import type { StampedEvent } from '../../core/event.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { Clock } from '../../core/ports.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';
import type { Answer, ConfirmOptions } from './confirm-plan.ts';
import type { InputStream } from './prompt-line.ts';
import type { OutputStream } from './sink.ts';

/** Displays a run to the operator. Nothing that happens to a renderer, including closing it, affects the run. */
export interface Renderer {
  /** Displays the event. Returns immediately and never throws. */
  show(event: StampedEvent): void;
  /** Prompts for approval of the plan. Anything but a clear yes is `no`. `signal` cancels the prompt. */
  confirmPlan(plan: PlanView, options: ConfirmOptions, signal: AbortSignal): Promise<Answer>;
  /** Resolves when all output has been written. */
  close(): Promise<void>;
}

export interface RendererOptions extends TerminalStyle {
  readonly out: OutputStream;
  readonly err: OutputStream;
  readonly input: InputStream;
  readonly clock: Clock;
  /** Plain output also shows details, and every wait as soon as it starts. */
  readonly isVerbose?: boolean;
  /**
   * Handles Ctrl-C in raw mode, where the terminal sends no signal. If omitted, no keys are read: there is no keyboard,
   * or this process must not read from it.
   */
  readonly onInterrupt?: (() => void) | undefined;
  /** The throughput of a serial line. Omitted for other terminals. */
  readonly bytesPerSecond?: number;
  /** Screen size in characters. Defaults to the terminal's size. */
  readonly width?: number;
  readonly height?: number;
}
