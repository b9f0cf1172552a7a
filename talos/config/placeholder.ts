/** Stands for a secret, or for a fact that only the machine can report. */
export const placeholder = 'PLACEHOLDER';
