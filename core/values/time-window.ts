/** A daily maintenance window in minutes since midnight, local time. It may span midnight. */
export interface TimeWindow {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

/** Parses a window such as `22:00-04:00`; `undefined` if it is invalid. */
export function parseWindow(text: string): TimeWindow | undefined {
  const [, ...parts] = /^(\d\d):(\d\d)-(\d\d):(\d\d)$/.exec(text) ?? [];
  const [fromHour = 24, fromMinute = 0, toHour = 24, toMinute = 0] = parts.map(Number);
  if (fromHour > 23 || toHour > 23 || fromMinute > 59 || toMinute > 59) return undefined;
  const window = { from: fromHour * 60 + fromMinute, to: toHour * 60 + toMinute };
  return window.from === window.to ? undefined : window;
}

export function isInWindow({ from, to }: TimeWindow, at: Date): boolean {
  const now = at.getHours() * 60 + at.getMinutes();
  return from < to ? from <= now && now < to : from <= now || now < to;
}

/** Formats minutes since midnight: 1320 is `22:00`. */
export const formatTimeOfDay = (minute: number) =>
  [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, '0')).join(':');
