/** A maintenance window in minutes since midnight. It may span midnight. */
export interface TimeWindow {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
  /** The days on which it opens; 0 is Monday. By default every day. */
  readonly days?: readonly number[];
  /** An IANA time zone. By default local time. */
  readonly timeZone?: string;
}

const dayNames = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

/** Also the rule of the Rack resource, so it uses only what RE2 supports. */
export const windowPattern = /^(?:([A-Za-z,-]+) )?(\d\d):(\d\d)-(\d\d):(\d\d)(?: ([A-Za-z][A-Za-z0-9_/+-]*))?$/;
export const windowExample = '22:00-04:00, or with days and a time zone, Mon-Thu,Sat 22:00-04:00 Europe/Berlin';

/** Parses a window such as `22:00-04:00` or `Sat,Sun 01:00-05:00 UTC`; `undefined` if it is invalid. */
export function parseWindow(text: string): TimeWindow | undefined {
  const [, dayList, ...rest] = windowPattern.exec(text) ?? [];
  const [fromHour = 24, fromMinute = 0, toHour = 24, toMinute = 0] = rest.slice(0, 4).map(Number);
  if (fromHour > 23 || toHour > 23 || fromMinute > 59 || toMinute > 59) return undefined;
  const [from, to, timeZone] = [fromHour * 60 + fromMinute, toHour * 60 + toMinute, rest[4]];
  const days = dayList?.split(',').flatMap(parseDays);
  if (from === to || days?.includes(-1) === true || (timeZone !== undefined && !isTimeZone(timeZone))) return undefined;
  return { from, to, ...(days && { days: [...new Set(days)] }), ...(timeZone === undefined ? {} : { timeZone }) };
}

/** Parses `Sat` or `Fri-Mon`. An invalid day is -1. */
function parseDays(range: string): readonly number[] {
  const ends = range.split('-').map((name) => dayNames.findIndex((day) => day.toLowerCase() === name.toLowerCase()));
  const [first = -1, last = first] = ends;
  if (ends.length > 2 || ends.includes(-1)) return [-1];
  return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, at) => (first + at) % 7);
}

function isTimeZone(timeZone: string): boolean {
  try {
    return formatIn(timeZone).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}

const formats = new Map<string, Intl.DateTimeFormat>();

function formatIn(timeZone: string): Intl.DateTimeFormat {
  const options = { timeZone, weekday: 'short', hour: 'numeric', minute: 'numeric', hourCycle: 'h23' } as const;
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en-US', options);
  formats.set(timeZone, format);
  return format;
}

/** The weekday and the minute of the day that a clock in this time zone shows. */
function wallClock(at: Date, timeZone: string | undefined): readonly [number, number] {
  if (timeZone === undefined) return [(at.getDay() + 6) % 7, at.getHours() * 60 + at.getMinutes()];
  const parts = formatIn(timeZone).formatToParts(at);
  const part = (name: string) => parts.find(({ type }) => type === name)?.value ?? '';
  return [dayNames.indexOf(part('weekday')), Number(part('hour')) * 60 + Number(part('minute'))];
}

export function isInWindow({ from, to, days, timeZone }: TimeWindow, at: Date): boolean {
  const [today, now] = wallClock(at, timeZone);
  const opensOn = (day: number) => days?.includes(day) ?? true;
  if (from < to) return opensOn(today) && from <= now && now < to;
  return (opensOn(today) && from <= now) || (opensOn((today + 6) % 7) && now < to);
}

/** Formats minutes since midnight: 1320 is `22:00`. */
export const formatTimeOfDay = (minute: number) =>
  [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, '0')).join(':');

/** Puts a window's days and time zone around a time: `Sat,Sun 22:00 UTC`. */
export const withDaysAndZone = ({ days, timeZone }: TimeWindow, time: string): string =>
  [days?.map((day) => dayNames[day]).join() ?? [], time, timeZone ?? []].flat().join(' ');
