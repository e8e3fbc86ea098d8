/** Validates, normalizes and splits config values, which are always strings. */
import type { ConfigDefinition } from './configDefinition.ts';

/** The range of each integer type. */
const ranges = {
  SHORT: [-(2n ** 15n), 2n ** 15n - 1n],
  INT: [-(2n ** 31n), 2n ** 31n - 1n],
  LONG: [-(2n ** 63n), 2n ** 63n - 1n],
} as const;

/** @returns Kafka's error message for the value, or undefined if it is valid */
export function validateConfigValue(definition: ConfigDefinition, value: string): string | undefined {
  const { name, type } = definition;
  const formatError = (shownValue: string, reason: string): string =>
    `Invalid value ${shownValue} for configuration ${name}: ${reason}`;
  if (!isOfType(definition, value)) {
    const reason =
      type === 'BOOLEAN' ? 'Expected value to be either true or false' : `Not a number of type ${type}`;
    return formatError(value, reason);
  }
  const canonical = canonicalValue(definition, value);
  if (type === 'CLASS') {
    // Eddy has no plugins, so return Kafka's error for a missing class.
    if (!canonical.startsWith('org.apache.kafka.'))
      return formatError(value, `Class ${canonical} could not be found.`);
  } else if (type === 'STRING' || type === 'LIST' || type === 'PASSWORD') {
    const { values } = definition;
    const invalid = (type === 'LIST' ? splitList(value) : [canonical]).find(
      (item) => values?.includes(item) === false,
    );
    if (invalid !== undefined) return formatError(invalid, `String must be one of: ${values?.join(', ')}`);
  } else {
    const reason = validateRange(definition, Number(canonical));
    if (reason !== undefined) return formatError(canonical, reason);
  }
  const reason = definition.validate?.(canonical);
  return reason === undefined
    ? undefined
    : formatError(type === 'LIST' ? `[${canonical}]` : canonical, reason);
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
      return formatJavaDouble(Number(text));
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

function isOfType({ type }: ConfigDefinition, value: string): boolean {
  const text = value.trim();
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
      return text !== '' && !Number.isNaN(Number(text));
    case 'LIST':
    case 'STRING':
    case 'CLASS':
    case 'PASSWORD':
      return true;
  }
}

function validateRange({ min, max }: ConfigDefinition, value: number): string | undefined {
  if (min !== undefined && value < min) return `Value must be at least ${min}`;
  if (max !== undefined && value > max) return `Value must be no more than ${max}`;
  return undefined;
}
