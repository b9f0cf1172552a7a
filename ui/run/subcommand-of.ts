/** Extracts the subcommand: `rackwright node add rack.yaml --yes` gives `node add`. */
export const subcommandOf = (command: string): string =>
  /^rackwright ((?:[a-z][a-z0-9-]*(?: |$))*)/.exec(command)?.[1]?.trimEnd() ?? command;
