/** Decodes the `\uXXXX` escapes of JSON for display. Python and .NET escape every non-ASCII letter. */

/** The length of the escape of one UTF-16 code unit. */
export const escapeLength = 6;

/** Also matches an escaped backslash, so that a `u` after it does not start an escape. */
const escapePattern = /\\\\|\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|\\u[\da-fA-F]{4}/g;
/** These characters are invisible, or would change the syntax. U+2800 is the blank Braille pattern. */
const retainedCharacter = /["\\\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/u;

interface TextRun {
  readonly text: string;
  readonly offset: number;
  readonly isUnescaped: boolean;
}

/** Splits JSON into runs of decoded escapes and runs of unchanged text. A run can be empty. */
export function* splitAtPrintableEscapes(json: string): Generator<TextRun> {
  let run = { text: '', offset: 0, isUnescaped: true };
  let end = 0;
  for (const { 0: sequence, index } of json.matchAll(escapePattern)) {
    const character: string = JSON.parse(`"${sequence}"`);
    if (retainedCharacter.test(character)) continue;
    if (index > end) {
      yield run;
      yield { text: json.slice(end, index), offset: end, isUnescaped: false };
      run = { text: '', offset: index, isUnescaped: true };
    }
    run.text += character;
    end = index + sequence.length;
  }
  yield run;
  yield { text: json.slice(end), offset: end, isUnescaped: false };
}

/** @param whole the text that contains the part. Unless it starts like JSON, the part is unchanged. */
export function unescapePrintable(part: string, whole = part): string {
  if (!part.includes('\\u') || !/^\s*[{["]/.test(whole)) return part;
  return Array.from(splitAtPrintableEscapes(part), ({ text }) => text).join('');
}
