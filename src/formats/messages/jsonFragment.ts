/**
 * Recognizes a search text that was copied from formatted JSON, such as `"status": "PAID",`. Its whitespace
 * comes from the display, so it must match a message that has other whitespace between the same tokens.
 */

export interface JsonFragment {
  readonly pattern: RegExp;
  /** The names and values, which every matching text contains. */
  readonly literals: readonly string[];
}

/** Limits the size of the pattern. A longer text is searched as it is. */
const maxLength = 10_000;
const endOfName = String.raw`^[\p{L}\p{M}\d_.-]+"(?=:)`;
/** The last string can be incomplete. */
const quoted = String.raw`"(?:[^"\\]|\\.)*"?`;
const scalar = String.raw`(?:-?\d[\d.e+-]*|true|false|null|nan|-?infinity)(?=\s*(?:[,\]}]|$))`;
const tokenPattern = new RegExp(String.raw`\s+|[{}[\],:]|${endOfName}|${quoted}|${scalar}`, 'giuy');

/** Returns undefined unless the text consists of JSON tokens, and is indented or has spaces between them. */
export function parseJsonFragment(text: string): JsonFragment | undefined {
  // Without a quote, a bracket or indentation, a text such as "1, 2" is not evidently JSON.
  if (text.length > maxLength || !/["{}[\]]|^ {2}/.test(text)) return undefined;
  const parts: readonly string[] = text.match(tokenPattern) ?? [];
  const tokens = parts.filter((part) => part.trim() !== '');
  const isFormatted = text.startsWith('  ') || tokens.join('') !== text.trim();
  if (parts.join('') !== text || !isFormatted) return undefined;
  const patterns = tokens.map((token) => token.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  // The stored field can be the last one: Messages displays the payload of an envelope before its schema.
  if (tokens.at(-1) === ',') patterns[patterns.length - 1] = String.raw`[,\]}]`;
  let source = patterns.join(String.raw`\s*`);
  // A space beside a number marks its start or end, so an indented 42 does not find 142.
  const [indentation] = /^\s+(?=[\w-])/.exec(text) ?? [];
  if (indentation !== undefined) source = String.raw`(?:[[,:]\s*|${indentation})${source}`;
  if (/^[\w-]/.test(tokens.at(-1) ?? '') && text !== text.trimEnd()) source += String.raw`[\s,\]}]`;
  return {
    pattern: new RegExp(source),
    literals: tokens.filter((token) => !/^[{}[\],:]$/.test(token)),
  };
}
