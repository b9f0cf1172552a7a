import { Box, useInput, useStdout } from 'ink';
import { type Ref, useImperativeHandle } from 'react';
import type { KeyPress } from '../pages/keys/key-press.ts';
import { identifyKeys } from './identify-keys.ts';
import { RowLines, type RowLinesProps } from './row-lines.tsx';

/** The scrollback above the live rows. Ink neither lays out nor retains what is written there. */
export interface History {
  write(text: string): void;
}

interface ScreenProps extends RowLinesProps {
  readonly history: Ref<History>;
  /** If absent, no input is read. */
  readonly onKey: ((key: KeyPress) => void) | undefined;
}

/** The stateless component that draws the live rows. */
export function Screen({ history, onKey, ...live }: ScreenProps) {
  const { write } = useStdout();
  useImperativeHandle(history, () => ({ write }), [write]);
  useInput(
    (input, key) => {
      for (const pressed of identifyKeys(input, key)) onKey?.(pressed);
    },
    { isActive: onKey !== undefined },
  );
  return (
    <Box flexDirection="column">
      <RowLines {...live} />
    </Box>
  );
}
