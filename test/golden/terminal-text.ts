/** The prompts and notices that the tests in a real terminal wait for. Reword them here with the product. */
export const terminalText = {
  confirmName: (machine: string): RegExp => new RegExp(`This destroys data on ${machine}\\. Type its name`),
  mistypedName: (typed: string, machine: string): RegExp =>
    new RegExp(`"${typed}" does not match ${machine}\\. Nothing has been written yet\\.\\n.*Type its name`),
  confirmSteps: /Run these steps\?/,
  progress: /up: \d+ of \d+ steps in .*about \d+ min left/,
  noChanges: /finished +No changes/,
  confirmCommand: (line: string): RegExp => new RegExp(`rackwright ${line}\\s+enter to run`),
  /** Captures the exit code. */
  commandEnded: /Exited with code (\d+)\. Press Enter to return to the TUI\.\s*$/,
  shellAfterCommand: /return to the TUI\.\n+[#$]/,
  /** The last key hint on every page of the TUI. */
  quitHint: 'q quit',
  demoEnded: /The rack was shut down and its files were deleted\./,
  wizard: {
    exclude: /to exclude from the cluster \[none\]:/,
    controlPlanes: /control planes \[1\]:/,
    disk: /install disk for node-1:/,
    withDefaults: [/Cluster name/, /Default gateway/, /of DNS servers/, /of time servers/],
    vip: /Control plane VIP in/,
    addresses: /First address of a free range/,
  },
} as const;
