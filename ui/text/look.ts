/** A terminal's capabilities. */
export interface Look {
  readonly isUtf8: boolean;
  readonly hasColour: boolean;
}
