/**
 * Expands Spring placeholders in a literal. `${app.topics.orders:orders}` yields the default name `orders`
 * and the key of a topic setting.
 */
import type { NameOccurrence, RecogniserResult } from '../recogniser.ts';
import { type StringLiteral, toPropertyName } from './program.ts';
import { unknownPrefix } from './sections.ts';

/**
 * Returns the names and setting keys in a literal. Kotlin writes `\$` for `$`. A literal without placeholders
 * is itself the name.
 */
export function expandPlaceholders({ value, start, end }: StringLiteral): RecogniserResult {
  if (!/[$#]\{/.test(value)) return { names: [{ name: value, start, end }] };
  // `#{@topics.orders}` and `#{topics.getOrders()}` read a property of a bean, which is usually bound to the
  // configuration.
  const [, members] = /^#\{@?\w+((?:\.\w+(?:\(\))?)+)\}$/.exec(value) ?? [];
  if (members !== undefined)
    return {
      names: [],
      topicProperties: [
        unknownPrefix + members.replaceAll('()', '').split('.').map(toPropertyName).join('.'),
      ],
    };
  const names: NameOccurrence[] = [];
  const topicProperties: string[] = [];
  const match = /^(?:#\{.*)?\\?\$\{([^{}:]+)(:[^{}]*)?\}/.exec(value);
  const [, key, fallback] = match ?? [];
  // With text around the placeholder, the name is resolved by the linker. See `readTemplate`.
  const isWholeValue = match !== null && (value.startsWith('#{') || match[0].length === value.length);
  if (key === undefined || !isWholeValue) return { names };
  topicProperties.push(key.trim());
  if (fallback !== undefined) {
    let offset = start + match[0].length - 1 - (fallback.length - 1);
    for (const piece of fallback.slice(1).split(',')) {
      const nameStart = offset + piece.length - piece.trimStart().length;
      if (piece.trim() !== '')
        names.push({ name: piece.trim(), start: nameStart, end: nameStart + piece.trim().length });
      offset += piece.length + 1;
    }
  }
  return { names, topicProperties };
}

/** Returns the text that the service's settings can expand, or undefined if it has no placeholder. */
export function readTemplate({ value, setting }: StringLiteral): string | undefined {
  if (setting !== undefined || !value.includes('${')) return undefined;
  const text = value.replaceAll('\\$', '$');
  return text.includes('#{') ? /^#\{\s*'([^']+)'(?:\.split\([^()]*\))?\s*\}$/.exec(text)?.[1] : text;
}
