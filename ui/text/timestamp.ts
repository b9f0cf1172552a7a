/** Formats a timestamp to the second, in UTC: `2026-09-11T10:42:03Z`. */
export const renderInstant = (at: string): string => at.replace(/\.\d+Z$/, 'Z');

/** Formats the time of day in UTC: `10:42:03`. */
export const renderTimeOfDay = (at: string): string => at.slice(11, 19);
