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

/** The most common templates, offered for insertion. Any other template can be typed. */
export const templateChoices: readonly string[] = [
  '{{string.uuid}}',
  '{{number.int}}',
  '{{number.int({"min":1,"max":100})}}',
  '{{$timestamp}}',
  '{{$date.iso}}',
  '{{date.recent}}',
  '{{person.fullName}}',
  '{{internet.email}}',
  '{{phone.number}}',
  '{{location.city}}',
  '{{commerce.productName}}',
  '{{commerce.price}}',
  '{{datatype.boolean}}',
  '{{helpers.arrayElement(["NEW","PAID","SHIPPED"])}}',
  '{{lorem.sentence}}',
];

/** The offered templates whose result is valid JSON only inside a string. */
const textTemplates: ReadonlySet<string> = new Set(
  templateChoices.filter((template) => !/number\.int|timestamp|price|boolean/.test(template)),
);

/** Adds quotes to a template that generates text, if it is inserted into JSON outside a string. */
export function quoteTemplate(template: string, textBefore: string): string {
  const masked = maskTemplates(textBefore);
  if (!textTemplates.has(template) || !/^\s*[[{]/.test(masked)) return template;
  const outsideStrings = masked.replaceAll(/\\./g, '').replaceAll(/"[^"]*"/g, '');
  const isValuePosition = !outsideStrings.includes('"') && /[:,[]$/.test(outsideStrings.trimEnd());
  return isValuePosition ? `"${template}"` : template;
}

/**
 * Replaces templates with digits, which are valid JSON both inside a string and as a value. The replacement
 * has the same length, so positions stay correct. A template that generates text also gets letters, so the
 * parser reports its position if the quotes are missing.
 */
export function maskTemplates(text: string): string {
  return text.replaceAll(literalsAndTemplates, (template) =>
    '1'.padEnd(template.length, textTemplates.has(template) ? 'x' : '1'),
  );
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
