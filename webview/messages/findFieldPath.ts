/** Finds the path of the field that a key in a JSON text belongs to. */
import { Lexer } from './valueLines.ts';

/** Returns the path from the root to the key that starts at offset `at`. Array items appear as indexes. */
export function findFieldPath(text: string, at: number): readonly (string | number)[] {
  const lexer = new Lexer(text);
  const names: (string | number)[] = [];
  let isKey = false;
  for (let token = lexer.next(); token !== undefined; token = lexer.next()) {
    const current = names.at(-1);
    if (token.text === '{' || token.text === '[') {
      names.push(token.text === '{' ? '' : 0);
      isKey = token.text === '{';
    } else if (token.text === '}' || token.text === ']') {
      names.pop();
      isKey = false;
    } else if (token.text === ',') {
      isKey = typeof current === 'string';
      if (typeof current === 'number') names[names.length - 1] = current + 1;
    } else if (isKey && token.kind === 'string') {
      names[names.length - 1] = unquote(token.text);
      isKey = false;
    }
    if (lexer.at > at) break;
  }
  return names;
}

function unquote(quoted: string): string {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return quoted.replaceAll('"', ''); // The text is truncated.
  }
}
