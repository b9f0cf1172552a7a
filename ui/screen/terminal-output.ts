import { Writable } from 'node:stream';
import { type Millis, millis } from '../../core/values/millis.ts';
import type { OutputStream, Sink } from '../renderers/sink.ts';

/** In characters. */
export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

const defaultSize: ScreenSize = { columns: 80, rows: 24 };

/**
 * The output stream given to Ink. It always reports a size: a serial line reports 0×0, and Ink would then spawn
 * programs to find the size before every frame. It never fails: after a hangup, writes are discarded.
 */
export class TerminalOutput extends Writable {
  readonly isTTY = true;
  readonly #stream: OutputStream;
  readonly #sink: Sink;
  readonly #fixed: Partial<ScreenSize>;
  #untimedBytes = 0;
  readonly #onResize = () => this.emit('resize');

  constructor(stream: OutputStream, sink: Sink, fixed: Partial<ScreenSize>) {
    super({ decodeStrings: false });
    this.#stream = stream;
    this.#sink = sink;
    this.#fixed = fixed;
    stream.on('resize', this.#onResize);
  }

  get columns(): number {
    return this.#fixed.columns ?? orDefault(this.#stream.columns, defaultSize.columns);
  }

  get rows(): number {
    return this.#fixed.rows ?? orDefault(this.#stream.rows, defaultSize.rows);
  }

  /**
   * Returns the transmission time of the output since the last call. The kernel buffers several seconds of output, so
   * write duration does not reveal it, and a full buffer blocks the whole process.
   */
  takeLineTime({ bytesPerSecond = Number.POSITIVE_INFINITY }: { readonly bytesPerSecond?: number }): Millis {
    const bytes = this.#untimedBytes;
    this.#untimedBytes = 0;
    return millis(Math.ceil((1000 * bytes) / bytesPerSecond));
  }

  override _write(text: string, _encoding: string, written: () => void): void {
    this.#untimedBytes += Buffer.byteLength(text);
    this.#sink.write(text);
    written();
  }

  override _destroy(error: Error | null, destroyed: (error: Error | null) => void): void {
    this.#stream.off('resize', this.#onResize);
    destroyed(error);
  }
}

const orDefault = (size: number | undefined, usual: number): number => (size === undefined || size < 1 ? usual : size);
