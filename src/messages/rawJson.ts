/**
 * The pieces of a JSON text as they stand in it: a whole number keeps its digits and an object its blanks,
 * both of which are lost when JSON is parsed and written again. The text must be valid; `JSON.parse` tells.
 */

/** The members of an object; of several with one name the last, as `JSON.parse` has it. */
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

/** What stands between the separators of the outermost brackets: of an object names and values in turn. */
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

/** By search and not by a pattern, which a string of megabytes is too much for. */
function findStringEnd(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text[before] === '\\') before -= 1;
    if ((end - before) % 2 === 1) return end + 1;
  }
}
