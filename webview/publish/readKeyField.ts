/** Reads the key from the typed value. */
import type { DraftSuggestion } from '../../src/views/dashboard/dashboardProtocol.ts';
import { templatePattern } from './templates.ts';

/** Matches a string, or a template or a number outside of a string. */
const scalars = new RegExp(String.raw`"[^"\\]*(?:\\.[^"\\]*)*"|${templatePattern}|-?\d[\d.eE+-]*`, 'g');

/** Returns an empty key if the field is missing, and undefined if the value is not JSON. */
export function readKeyField(
  value: string,
  { path, isQuoted }: NonNullable<DraftSuggestion['keyField']>,
): string | undefined {
  let root: unknown;
  try {
    // As strings, templates are valid JSON, and long numbers retain their digits.
    root = JSON.parse(value.replace(scalars, (text) => (text.startsWith('"') ? text : JSON.stringify(text))));
  } catch {
    return undefined;
  }
  const key = findText(root, path);
  if (key === undefined) return '';
  return isQuoted ? JSON.stringify(key) : key;
}

/** A member's name can contain dots, so the path is not split. */
function findText(node: unknown, path: string): string | undefined {
  if (typeof node !== 'object' || node === null) return undefined;
  for (const [name, member] of Object.entries(node)) {
    if (name === path && typeof member === 'string') return member;
    const text = path.startsWith(`${name}.`) ? findText(member, path.slice(name.length + 1)) : undefined;
    if (text !== undefined) return text;
  }
  return undefined;
}
