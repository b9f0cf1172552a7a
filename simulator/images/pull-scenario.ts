/** One attempt to pull an image or to fetch a Flux source. */
export interface Pull {
  readonly machine: string;
  readonly reference: string;
  /** The URL of the registry that had it; `undefined` if none did. */
  readonly from: string | undefined;
  /** It went on to an address outside the rack, to which there is no route. */
  readonly leftRack: boolean;
}

/** Makes the nodes pull over HTTP from the mirrors in their configs. Without it, every pull succeeds. */
export interface PullScenario {
  record(pull: Pull): void;
  /** The images that a Helm release runs. The simulator renders no charts. */
  imagesOfRelease(name: string): readonly string[];
  /**
   * Runs a static pod of the machine config until the signal aborts. `disk` is the same object for as long as the
   * node's EPHEMERAL partition is not wiped.
   */
  runStaticPod(
    args: readonly string[],
    node: { readonly address: string; readonly disk: object },
    signal: AbortSignal,
  ): Promise<void>;
}
