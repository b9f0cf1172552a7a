/** Characters that Talos rejects or treats as line breaks unless escaped, but that the YAML writer does not escape. */
export const needsEscape = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** Escapes those characters in YAML text in which they occur only in double-quoted scalars. */
export const escapeForTalos = (text: string): string =>
  text.replace(needsEscape, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
