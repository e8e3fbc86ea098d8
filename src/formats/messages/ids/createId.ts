/** Creates IDs that have the style of an existing ID. */
import { isUuid } from '../../../base/text/isUuid.ts';

/** Returns this many random hexadecimal digits. */
export type RandomHex = (length: number) => string;

interface Counter {
  readonly prefix: string;
  readonly digits: string;
  readonly value: bigint;
}

const maxIdLength = 200;
const uuidLength = 36;
const counterPattern = /^(\D{0,64}|[A-Za-z][\w-]{0,62}[_-])(\d{1,19})$/;
/** The date in `20261103000007` is a part of the prefix. */
const datedCounterPattern = /^(\D{0,64}20\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])[_-]?)(\d{3,18})$/;

/**
 * Returns a new ID of the same style, or the same ID if its style is unknown.
 * @param others the IDs that a new counter value must exceed
 */
export function createId(id: string, others: readonly string[], randomHex: RandomHex): string {
  if (id.length > maxIdLength) return id;
  if (endsWithUuid(id)) return id.slice(0, -uuidLength) + renewUuid(id.slice(-uuidLength), randomHex);
  if (isRandomHex(id)) return randomHex(id.length);
  return incrementCounter(id, others) ?? renewRandomPart(id, randomHex);
}

export function isRenewable(id: string): boolean {
  return createId(id, [], (length) => '?'.repeat(length)) !== id;
}

export function endsWithUuid(id: string): boolean {
  return isUuid(id.slice(-uuidLength));
}

export function incrementCounter(id: string, others: readonly string[]): string | undefined {
  const counter = splitCounter(id);
  if (counter === undefined) return undefined;
  const last = others
    .flatMap((other) => splitCounter(other) ?? [])
    .filter(({ prefix }) => prefix === counter.prefix)
    .reduce((max, { value }) => (value > max ? value : max), counter.value);
  return counter.prefix + String(last + 1n).padStart(counter.digits.length, '0');
}

/** Returns undefined for an ID that is no counter, such as a UUID that ends with digits. */
export function splitCounter(id: string): Counter | undefined {
  const [, prefix = '', digits] = datedCounterPattern.exec(id) ?? counterPattern.exec(id) ?? [];
  if (digits === undefined || isRandomHex(id) || endsWithUuid(id)) return undefined;
  return { prefix, digits, value: BigInt(digits) };
}

/** A UUID of version 7 retains its time. */
function renewUuid(uuid: string, randomHex: RandomHex): string {
  const start = uuid[14] === '7' ? uuid.slice(0, 15) : `${randomHex(8)}-${randomHex(4)}-4`;
  const next = `${start}${randomHex(3)}-8${randomHex(3)}-${randomHex(12)}`;
  return /[A-F]/.test(uuid) ? next.toUpperCase() : next;
}

function isRandomHex(id: string): boolean {
  return /^(?=.*[a-f])[\da-f]{16,64}$/.test(id);
}

/** Renews the end of an ID such as `parcel_9f3a1c7e`. A ULID retains its time. */
function renewRandomPart(id: string, randomHex: RandomHex): string {
  const [part = ''] = /[\da-z]+$/i.exec(id) ?? [];
  const isRandom = /^(?=.*\d)(?=.*[a-z])(?:[\da-f]{6,}|.{14,})$/i.test(part);
  if (!isRandom) return id;
  const digits = randomHex(Math.min(part.length, 16));
  return id.slice(0, -digits.length) + (/[a-z]/.test(part) ? digits : digits.toUpperCase());
}
