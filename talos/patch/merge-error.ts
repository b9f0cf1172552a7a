import type { Node } from 'yaml';

/** A patch that cannot be merged, with the location in the patch and the reason. */
export class MergeError extends Error {
  override readonly name = 'MergeRefusal';
  readonly path: string;
  readonly at: Node | undefined;

  constructor(path: string, at: Node | undefined, message: string) {
    super(message);
    this.path = path;
    this.at = at;
  }
}
