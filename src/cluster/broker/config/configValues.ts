/** Validates, normalizes and splits config values, which are always strings. */
import type { ConfigDefinition } from './configDefinition.ts';

/** The range of each integer type. */
const ranges = {
  SHORT: [-(2n ** 15n), 2n ** 15n - 1n],
  INT: [-(2n ** 31n), 2n ** 31n - 1n],
  LONG: [-(2n ** 63n), 2n ** 63n - 1n],
} as const;

/** A decimal number as Java writes it, with an optional type suffix. */
const doublePattern = /^[+-]?(NaN|Infinity|(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?[fFdD]?)$/;

/** @returns Kafka's error message for the value, or undefined if it is valid */
export function validateConfigValue(definition: ConfigDefinition, value: string): string | undefined {
  const { name, type } = definition;
  const text = trimAscii(value);
  if (!isOfType(definition, text)) {
    const reason =
      type === 'BOOLEAN' ? 'Expected value to be either true or false' : `Not a number of type ${type}`;
    return formatError(name, value, reason);
  }
  if (type === 'LIST') return validateList(definition, text);
  // Eddy has no plugins, so return Kafka's error for a missing class.
  if (type === 'CLASS' && !text.startsWith('org.apache.kafka.'))
    return formatError(name, value, `Class ${text} could not be found.`);
  const parsed = type === 'STRING' ? text : canonicalValue(definition, text);
  const reason =
    validateChoice(definition, parsed) ??
    validateRange(definition, Number(parsed)) ??
    definition.validate?.(parsed);
  return reason === undefined ? undefined : formatError(name, parsed, reason);
}

function validateList(definition: ConfigDefinition, text: string): string | undefined {
  const { name, validate } = definition;
  const items = text === '' ? [] : text.split(',').map(trimAscii);
  if (validate !== undefined) {
    const reason = validate(items.join(','));
    return reason === undefined ? undefined : formatError(name, `[${items.join(', ')}]`, reason);
  }
  for (const item of items) {
    if (item === '') return `Configuration '${name}' values must not be empty.`;
    const reason = validateChoice(definition, item);
    if (reason !== undefined) return formatError(name, item, reason);
  }
  return undefined;
}

function formatError(name: string, shownValue: string, reason: string): string {
  return `Invalid value ${shownValue} for configuration ${name}: ${reason}`;
}

/** Java does not trim other whitespace, such as a no-break space that was copied from a web page. */
function trimAscii(value: string): string {
  const trimmed = value.trim();
  const start = value.indexOf(trimmed);
  const removed = value.slice(0, start) + value.slice(start + trimmed.length);
  return /[^\t-\r ]/.test(removed) ? value : trimmed;
}

/**
 * Normalizes the whitespace, case and leading zeros of a valid value, as Kafka does when it shows the value.
 */
export function canonicalValue({ type }: ConfigDefinition, value: string): string {
  const text = value.trim();
  switch (type) {
    case 'BOOLEAN':
      return text.toLowerCase();
    case 'SHORT':
    case 'INT':
    case 'LONG':
      return BigInt(text.replace(/^\+/, '')).toString();
    case 'DOUBLE':
      return formatJavaDouble(Number(text.replace(/[fd]$/i, '')));
    case 'LIST':
      return [...new Set(splitList(value))].join(',');
    case 'STRING':
    case 'CLASS':
    case 'PASSWORD':
      return text;
  }
}

/** Formats a number like Java's `Double.toString`, such as `1.0` or `1.0E7`. */
function formatJavaDouble(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  const size = Math.abs(value);
  if (size === 0 || (size >= 1e-3 && size < 1e7)) {
    return Number.isInteger(value) ? value.toFixed(1) : String(value);
  }
  const [digits = '', exponent = ''] = value.toExponential().split('e');
  return `${digits.includes('.') ? digits : `${digits}.0`}E${Number(exponent)}`;
}

/** Returns the items of a LIST config. */
export function splitList(value: string): string[] {
  return value
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

function isOfType({ type }: ConfigDefinition, text: string): boolean {
  switch (type) {
    case 'BOOLEAN':
      return /^(true|false)$/i.test(text);
    case 'SHORT':
    case 'INT':
    case 'LONG': {
      if (!/^[+-]?\d+$/.test(text)) return false;
      const [min, max] = ranges[type];
      const number = BigInt(text.replace(/^\+/, ''));
      return number >= min && number <= max;
    }
    case 'DOUBLE':
      return doublePattern.test(text);
    case 'LIST':
    case 'STRING':
    case 'CLASS':
    case 'PASSWORD':
      return true;
  }
}

function validateChoice({ values }: ConfigDefinition, value: string): string | undefined {
  if (values === undefined || values.includes(value)) return undefined;
  return `String must be one of: ${values.join(', ')}`;
}

function validateRange({ min, max }: ConfigDefinition, value: number): string | undefined {
  if (min !== undefined && value < min) return `Value must be at least ${min}`;
  if (max !== undefined && value > max) return `Value must be no more than ${max}`;
  return undefined;
}
