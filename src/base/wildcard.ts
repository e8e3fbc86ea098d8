/** Topic patterns, in which `*` matches any number of characters. Topic names cannot contain `*`. */

export function isPattern(text: string): boolean {
  return text.includes('*');
}

/**
 * A pattern without `*` matches only the identical name. Uses substring search, because a regular expression
 * with many wildcards could take exponential time.
 */
export function matchesPattern(pattern: string, name: string): boolean {
  const [first = '', ...others] = pattern.split('*');
  const last = others.pop();
  if (last === undefined) return name === pattern;
  if (!name.startsWith(first)) return false;
  let position = first.length;
  for (const part of others) {
    const partIndex = name.indexOf(part, position);
    if (partIndex < 0) return false;
    position = partIndex + part.length;
  }
  return name.slice(position).endsWith(last);
}
