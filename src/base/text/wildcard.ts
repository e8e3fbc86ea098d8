/** Topic patterns, in which `*` matches any number of characters, and `?` one. Names contain neither. */

export function isPattern(text: string): boolean {
  return /[*?]/.test(text);
}

/**
 * A pattern without wildcards matches only the identical name. Only the last `*` is ever extended, because a
 * regular expression with many wildcards could take exponential time.
 */
export function matchesPattern(pattern: string, name: string): boolean {
  let patternIndex = 0;
  let nameIndex = 0;
  let lastStar: { readonly patternIndex: number; nameIndex: number } | undefined;
  while (nameIndex < name.length) {
    const character = pattern[patternIndex];
    if (character === '*') {
      patternIndex += 1;
      lastStar = { patternIndex, nameIndex };
    } else if (character === '?' || character === name[nameIndex]) {
      patternIndex += 1;
      nameIndex += 1;
    } else {
      if (lastStar === undefined) return false;
      lastStar.nameIndex += 1;
      ({ patternIndex, nameIndex } = lastStar);
    }
  }
  while (pattern[patternIndex] === '*') patternIndex += 1;
  return patternIndex === pattern.length;
}
