/** Formats a count with its noun: "1 minute", "2 minutes". `many` is for irregular plurals. */
export const plural = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;
