/** Creates the times of a sample, in the formats that programs declare. */
import { toSnakeCase } from '../../kafkaFile/fieldTemplates.ts';
import type { PayloadSchema } from './declaredPayload.ts';

const dayMs = 24 * 60 * 60 * 1000;
const futureNames =
  /(?:^|_)(?:expir[a-z]+|due|deadline|until|end|ends|check_?out|scheduled|estimated)(?:_|$)/;
const months = 'January February March April May June July August September October November December';
const weekdays = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday';

const patternsByFormat: ReadonlyMap<string | undefined, string> = new Map([
  ['date', 'yyyy-MM-dd'],
  ['time', 'HH:mm:ssX'],
  ['date-time', "yyyy-MM-dd'T'HH:mm:ssX"],
  ['local-date-time', "yyyy-MM-dd'T'HH:mm:ss"],
  ['local-time', 'HH:mm:ss'],
]);

export function isTime(schema: PayloadSchema): boolean {
  return getPattern(schema) !== undefined;
}

/** Returns a text or a template, without quotes. Returns undefined if the type is not a time. */
export function createSampleTime(schema: PayloadSchema, name: string, now: number): string | undefined {
  const pattern = getPattern(schema);
  if (pattern === undefined) return undefined;
  const days = getDaysFromNow(schema, toSnakeCase(name));
  if (days === 0 && pattern === patternsByFormat.get('date-time')) return '{{$date.iso}}';
  const time = new Date(now + days * dayMs);
  return pattern.replace(/'([^']*)'|([a-zA-Z])\2*|[[\]{}]/g, (letters, quoted?: string) =>
    quoted === undefined ? formatLetters(letters, time) : quoted || "'",
  );
}

function getPattern(schema: PayloadSchema): string | undefined {
  return schema['x-time-pattern'] ?? patternsByFormat.get(schema.format);
}

/** A past time is two days ago, so that it has passed in every time zone. */
function getDaysFromNow(schema: PayloadSchema, name: string): number {
  if (/birth|^dob$/.test(name)) return -30 * 365;
  if (schema['x-time'] === 'past') return -2;
  return schema['x-time'] === 'future' || futureNames.test(name) ? 30 : 0;
}

/** Formats one field of a `DateTimeFormatter` pattern, in UTC. */
function formatLetters(letters: string, time: Date): string {
  const { length } = letters;
  const pad = (value: number): string => String(value).padStart(length, '0');
  const pick = (names: string, index: number): string =>
    (names.split(' ')[index] ?? '').slice(0, length > 3 ? undefined : 3);
  const [year, month, hour] = [time.getUTCFullYear(), time.getUTCMonth(), time.getUTCHours()];
  const fields: Readonly<Record<string, string>> = {
    yuY: pad(length === 2 ? year % 100 : year),
    ML: length > 2 ? pick(months, month) : pad(month + 1),
    d: pad(time.getUTCDate()),
    D: pad(Math.floor((time.getTime() - Date.UTC(year, 0, 0)) / dayMs)),
    E: pick(weekdays, time.getUTCDay()),
    a: hour < 12 ? 'AM' : 'PM',
    H: pad(hour),
    k: pad(hour || 24),
    h: pad(hour % 12 || 12),
    K: pad(hour % 12),
    m: pad(time.getUTCMinutes()),
    s: pad(time.getUTCSeconds()),
    Sn: pad(0),
    X: 'Z',
    x: ['+00', '+0000'][length - 1] ?? '+00:00',
    Z: length === 5 ? 'Z' : '+0000',
    zV: 'UTC',
    O: 'GMT',
  };
  return Object.entries(fields).find(([symbols]) => symbols.includes(letters.charAt(0)))?.[1] ?? '';
}
