/**
 * Expands Spring placeholders in a literal. `${app.topics.orders:orders}` yields the default name `orders`
 * and the key of a topic setting.
 */
import { parsePlaceholder } from '../../../base/settings/parsePlaceholder.ts';
import type { NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import { type StringLiteral, toPropertyName } from './program.ts';
import { unknownPrefix } from './resolve/sections.ts';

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
  const prefix = /^(?:#\{.*)?\\?(?=\$\{)/.exec(value)?.[0] ?? '';
  const placeholder = parsePlaceholder(value, prefix.length);
  if (placeholder === undefined || placeholder.key === '') return { names: [] };
  const { content, key, fallback = '' } = placeholder;
  // The linker resolves a nested placeholder, and one with text around it. See `readTemplate`.
  const isWholeValue = value.startsWith('#{') || placeholder.end === value.length;
  if (!isWholeValue || content.includes('{')) return { names: [] };
  const fallbackStart = start + placeholder.end - 1 - fallback.length;
  return { names: listDefaultNames(fallback, fallbackStart), topicProperties: [key.trim()] };
}

function listDefaultNames(fallback: string, fallbackStart: number): readonly NameOccurrence[] {
  const names: NameOccurrence[] = [];
  let offset = fallbackStart;
  for (const piece of fallback.split(',')) {
    const name = piece.trim();
    const start = offset + piece.indexOf(name);
    if (name !== '') names.push({ name, start, end: start + name.length });
    offset += piece.length + 1;
  }
  return names;
}

/** Returns the text that the service's settings can expand, or undefined if it has no placeholder. */
export function readTemplate({ value, setting }: StringLiteral): string | undefined {
  if (setting !== undefined || !value.includes('${')) return undefined;
  const text = value.replaceAll('\\$', '$');
  return text.includes('#{') ? /^#\{\s*'([^']+)'(?:\.split\([^()]*\))?\s*\}$/.exec(text)?.[1] : text;
}
