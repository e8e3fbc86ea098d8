/**
 * Extracts parts of a JSON text verbatim. This preserves the digits of long integers and whitespace, which
 * parsing and serializing would lose. The text must be valid JSON.
 */

/** Returns the source text of each member of an object. As in `JSON.parse`, the last duplicate wins. */
export function rawJsonMembers(text: string): ReadonlyMap<string, string> {
  const members = new Map<string, string>();
  let name: string | undefined;
  for (const { start, end } of topLevelRanges(text)) {
    const source = text.slice(start, end);
    if (name === undefined) {
      name = JSON.parse(source) as string;
    } else {
      members.set(name, source);
      name = undefined;
    }
  }
  return members;
}

interface TextRange {
  readonly start: number;
  readonly end: number;
}

const token = /["[\]{},:]|[^\s"[\]{},:]+/g;

/** Yields the range of each top-level item. For an object, names and values alternate. */
export function* topLevelRanges(text: string): Generator<TextRange> {
  const tokens = new RegExp(token);
  let depth = 0;
  let start = 0;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const [symbol] = match;
    if (symbol === ',' || symbol === ':') continue;
    if (symbol === ']' || symbol === '}') depth -= 1;
    else if (depth === 1) start = match.index;
    if (symbol === '"') tokens.lastIndex = findStringEnd(text, match.index);
    if (symbol === '[' || symbol === '{') depth += 1;
    else if (depth === 1) yield { start, end: tokens.lastIndex };
  }
}

/** Uses `indexOf`, because a regular expression cannot handle a string of several megabytes. */
function findStringEnd(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text[before] === '\\') before -= 1;
    if ((end - before) % 2 === 1) return end + 1;
  }
}
