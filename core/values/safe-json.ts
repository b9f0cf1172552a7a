/**
 * Characters that JSON does not escape but terminals interpret: C1 controls such as U+009B, and bidirectional controls.
 */
const terminalControls = /[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/g;

/** Escapes those characters in a JSON string or a double-quoted YAML string. */
export const escapeTerminalControls = (text: string): string =>
  text.replaceAll(terminalControls, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

export const hasTerminalControls = (text: string): boolean => text.search(terminalControls) >= 0;

/** JSON that is safe to print on a terminal, whatever strings the machines report. */
export const safeJson = (value: unknown, indentation?: number): string =>
  escapeTerminalControls(JSON.stringify(value, undefined, indentation));
