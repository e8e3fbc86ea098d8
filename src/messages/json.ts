/** JSON whose whole numbers keep all their digits: those that a double cannot hold become bigint. Pure. */

/** Inside a list or an object, where it may also be part of a text. */
const longNumber = /([:,[]\s*)(-?(?:9\d{15}|\d{17,}))(?=\s*[,\]}])/;
const longNumbers = new RegExp(longNumber, 'g');
/** Before the digits of such a number, while it is a text. */
const numberMarker = '\u0001';

/** Whether something that `JSON.parse` gave has lost digits, or cannot be compared as a whole. */
export function isInexact(parsed: unknown): boolean {
  switch (typeof parsed) {
    case 'number':
      return !Number.isSafeInteger(parsed) && Number.isInteger(parsed);
    case 'object':
      return (
        parsed !== null && (Object.hasOwn(parsed, 'constructor') || Object.values(parsed).some(isInexact))
      );
    default:
      return false;
  }
}

/** Throws where `JSON.parse` does. */
export function parseExactJson(text: string): unknown {
  if (text.includes('constructor')) {
    return JSON.parse(text, revive);
  }
  if (longNumber.test(text)) {
    return parseLongNumbers(text);
  }
  const value: unknown = JSON.parse(text);
  return typeof value === 'number' ? JSON.parse(text, revive) : value;
}

/** A reviver would take three times as long, and some topics have such a number in every message. */
function parseLongNumbers(text: string): unknown {
  try {
    const parsed: unknown = JSON.parse(text.replace(longNumbers, '$1"\\u0001$2"'));
    restoreMarkedNumbers(parsed as Record<string, unknown>);
    return parsed;
  } catch {
    return JSON.parse(text, revive); // One of them was part of a text.
  }
}

function restoreMarkedNumbers(container: Record<string, unknown>): void {
  for (const name of Object.keys(container)) {
    const part = container[name];
    if (typeof part === 'object' && part !== null) {
      restoreMarkedNumbers(part as Record<string, unknown>);
    } else if (typeof part === 'string' && part.startsWith(numberMarker)) {
      container[name] = parseInteger(part.slice(1));
    }
  }
}

/** The number that a text such as "12.50" is; of a list, those of its items. All else stays. */
export function unquoteNumbers(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(unquoteNumbers);
  if (typeof part !== 'string' || !/^-?\d{1,100}(?:\.\d+)?$/.test(part)) return part;
  return part.includes('.') ? Number(part) : parseInteger(part);
}

function parseInteger(digits: string): number | bigint {
  const double = Number(digits);
  return Number.isSafeInteger(double) ? double : BigInt(digits);
}

function revive(_name: string, value: unknown, context?: { readonly source?: string }): unknown {
  if (typeof value === 'number') {
    const source = context?.source ?? '';
    return /^-?\d{16,}$/.test(source) ? parseInteger(source) : value;
  }
  // The CEL library tells objects by their constructor, so that none may have a field of that name.
  return typeof value === 'object' && value !== null && Object.hasOwn(value, 'constructor')
    ? new Map(Object.entries(value))
    : value;
}
