/**
 * Recognizes templates and escaped literals for highlighting and hints. The syntax matches
 * `src/formats/kafkaFile/template.ts`.
 */
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';

/** Matches an escaped literal such as `{{'{{name}}'}}`. The text between the quotes is sent unchanged. */
export const literalPattern = String.raw`\{\{'(?:\{\{|\}\})[^\n]{0,300}?'\}\}`;
export const templatePattern = String.raw`\{\{[a-z$](?:[^{}\n]|\{[^{}\n]*\})*\}\}`;

const literals = new RegExp(literalPattern, 'g');
const literalsAndTemplates = new RegExp(`${literalPattern}|${templatePattern}`, 'g');

/**
 * Replaces templates with digits, which are valid JSON both inside a string and as a value. The replacement
 * has the same length, so positions stay correct.
 */
export function maskTemplates(text: string): string {
  return text.replaceAll(literalsAndTemplates, ({ length }) => '1'.repeat(length));
}

export function hasLiteral(text: string): boolean {
  return text.includes("{{'") && text.search(literals) !== -1;
}

/**
 * Returns the first form field that contains an escaped literal. The hint about the escape syntax is shown
 * below that field.
 */
export function findFieldWithLiteral({
  key,
  value,
  tombstone,
  headers,
}: Draft): 'key' | 'value' | 'headers' | undefined {
  if (hasLiteral(key)) return 'key';
  if (!tombstone && hasLiteral(value)) return 'value';
  return headers.some((header) => hasLiteral(header.value)) ? 'headers' : undefined;
}

/** Replaces each escaped literal with its content. */
export function unescapeLiterals(text: string): string {
  return hasLiteral(text) ? text.replaceAll(literals, (literal) => literal.slice(3, -3)) : text;
}

export function hasTemplate(text: string): boolean {
  return /\{\{[a-z$]/.test(hasLiteral(text) ? text.replaceAll(literals, '') : text);
}
