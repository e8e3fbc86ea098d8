/** Parses JSON without losing digits. Integers that a double cannot represent become bigints. */

/** Matches a long integer in a list or object. It can also match inside a string. */
const longNumber = /([:,[]\s*)(-?(?:9\d{15}|\d{17,}))(?=\s*[,\]}])/;
const longNumbers = new RegExp(longNumber, 'g');
/** Long integers are temporarily converted to strings for parsing. This prefix marks those strings. */
const numberMarker = '\u0001';

/**
 * Returns true if a result of `JSON.parse` has lost digits, or contains a `constructor` field, which CEL
 * cannot handle.
 */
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

/** Throws for the same input as `JSON.parse`. */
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

/**
 * Converts long integers to marked strings, parses the JSON, and converts them back. A `JSON.parse` reviver
 * would be three times slower, which matters because some topics have a long integer in every message.
 */
function parseLongNumbers(text: string): unknown {
  try {
    const parsed: unknown = JSON.parse(text.replace(longNumbers, '$1"\\u0001$2"'));
    restoreMarkedNumbers(parsed as Record<string, unknown>);
    return parsed;
  } catch {
    return JSON.parse(text, revive); // A match inside a string made the JSON invalid.
  }
}

function restoreMarkedNumbers(container: Record<string, unknown>): void {
  for (const name of Object.keys(container)) {
    const value = container[name];
    if (typeof value === 'object' && value !== null) {
      restoreMarkedNumbers(value as Record<string, unknown>);
    } else if (typeof value === 'string' && value.startsWith(numberMarker)) {
      container[name] = parseInteger(value.slice(1));
    }
  }
}

/** Converts a numeric string such as "12.50" to a number, also within lists. Other values are unchanged. */
export function unquoteNumbers(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unquoteNumbers);
  if (typeof value !== 'string' || !/^-?\d{1,100}(?:\.\d+)?$/.test(value)) return value;
  return value.includes('.') ? Number(value) : parseInteger(value);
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
  // The CEL library uses the `constructor` property to detect the type of an object. An object with its own
  // field named `constructor` is therefore converted to a Map.
  return typeof value === 'object' && value !== null && Object.hasOwn(value, 'constructor')
    ? new Map(Object.entries(value))
    : value;
}
