import { Box, Static, Text, useInput } from 'ink';
import type { KeyPress } from '../pages/keys/key-press.ts';
import type { Tone } from '../run/machine-state.ts';
import { identifyKeys } from './identify-keys.ts';
import { RowLines, styleOf } from './row-lines.tsx';
import type { Row } from './screen-row.ts';

/** Something that is said once and then belongs to the terminal's history. */
export interface FinishedLine {
  readonly key: number;
  readonly text: string;
  readonly tone?: Tone;
}

/** Finished lines above, the live rows below them. It draws what it is given and keeps no state. */
export function Screen({
  finished,
  rows,
  hasColour,
  onKey,
}: {
  readonly finished: readonly FinishedLine[];
  readonly rows: readonly Row[];
  readonly hasColour: boolean;
  /** Without it nothing is read. */
  readonly onKey: ((key: KeyPress) => void) | undefined;
}) {
  useInput(
    (input, key) => {
      for (const pressed of identifyKeys(input, key)) onKey?.(pressed);
    },
    { isActive: onKey !== undefined },
  );
  return (
    <Box flexDirection="column">
      {finished.length === 0 ? undefined : (
        <Static items={[...finished]}>
          {({ key, text, tone }) => (
            <Text key={key} {...styleOf(tone, hasColour)}>
              {text === '' ? ' ' : text}
            </Text>
          )}
        </Static>
      )}
      <RowLines rows={rows} hasColour={hasColour} />
    </Box>
  );
}
