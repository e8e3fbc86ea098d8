/** Creates IDs that have the style of an existing ID. */
import { isUuid } from '../../../base/isUuid.ts';

/** Returns this many random hexadecimal digits. */
export type RandomHex = (length: number) => string;

const maxIdLength = 200;
const uuidLength = 36;

/**
 * Returns a new ID of the same style, or the same ID if its style is unknown.
 * @param others the IDs that a new counter value must exceed
 */
export function createId(id: string, others: readonly (string | undefined)[], randomHex: RandomHex): string {
  if (id.length > maxIdLength) return id;
  if (endsWithUuid(id))
    return `${id.slice(0, -uuidLength)}${randomHex(8)}-${randomHex(4)}-4${randomHex(3)}-8${randomHex(3)}-${randomHex(12)}`;
  if (/^(?=.*[a-f])[\da-f]{16,64}$/.test(id)) return randomHex(id.length);
  return incrementCounter(id, others) ?? renewRandomPart(id, randomHex);
}

export function endsWithUuid(id: string): boolean {
  return isUuid(id.slice(-uuidLength));
}

export function incrementCounter(id: string, others: readonly (string | undefined)[]): string | undefined {
  const split = (text = ''): readonly string[] =>
    /^(\D{0,64}|[A-Za-z][\w-]{0,62}[_-])(\d{1,18})$/.exec(text)?.slice(1) ?? [];
  const [prefix, digits] = split(id);
  if (digits === undefined) return undefined;
  const counters = [id, ...others]
    .map(split)
    .flatMap(([otherPrefix, other = '0']) => (otherPrefix === prefix ? BigInt(other) : []));
  const next = counters.reduce((max, counter) => (counter > max ? counter : max)) + 1n;
  return prefix + String(next).padStart(digits.length, '0');
}

/** Renews the end of an ID such as `parcel_9f3a1c7e`. A ULID retains its time. */
function renewRandomPart(id: string, randomHex: RandomHex): string {
  const [part = ''] = /[\da-z]+$/i.exec(id) ?? [];
  const isRandom = /^(?=.*\d)(?=.*[a-z])(?:[\da-f]{6,}|.{14,})$/i.test(part);
  if (!isRandom) return id;
  const digits = randomHex(Math.min(part.length, 16));
  return id.slice(0, -digits.length) + (/[a-z]/.test(part) ? digits : digits.toUpperCase());
}
