/**
 * What in a text is filled in when it is sent, and what is not. Pure; as `src/kafkaFile/template.ts` has it,
 * for colours and hints.
 */
import type { Draft } from '../../src/dashboard/dashboardProtocol.ts';

/** `{{'{{name}}'}}`: sent as it stands between the quotes. */
export const literalPattern = String.raw`\{\{'(?:\{\{|\}\})[^\n]{0,300}?'\}\}`;
export const templatePattern = String.raw`\{\{[a-z$](?:[^{}\n]|\{[^{}\n]*\})*\}\}`;

const literals = new RegExp(literalPattern, 'g');

export function hasLiteral(text: string): boolean {
  return text.includes("{{'") && text.search(literals) !== -1;
}

/** The first field of the form that has one: there it is explained. */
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

/** The text without what only keeps its braces from being templates. */
export function unescapeLiterals(text: string): string {
  return hasLiteral(text) ? text.replaceAll(literals, (literal) => literal.slice(3, -3)) : text;
}

export function hasTemplate(text: string): boolean {
  return /\{\{[a-z$]/.test(hasLiteral(text) ? text.replaceAll(literals, '') : text);
}
