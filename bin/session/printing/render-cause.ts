/** Renders a fault's chain of causes with stack traces, for `--verbose`. */
export function renderCause(fault: Error): readonly string[] {
  const lines: string[] = [];
  for (let { cause } = fault; cause instanceof Error; { cause } = cause)
    lines.push(`cause ${cause.stack ?? cause.message}`);
  return lines.flatMap((text) => text.split('\n'));
}
