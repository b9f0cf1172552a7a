/** A terminal's capabilities. */
export interface TerminalStyle {
  readonly isUtf8: boolean;
  readonly hasColour: boolean;
}
