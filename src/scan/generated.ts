/**
 * Tells programs that a program has written: minified, bundled, compiled. Their names stand in a source
 * elsewhere, where they can be changed. Only what the text itself shows counts, not what the file is called.
 */

/** Marks of webpack, esbuild, Parcel and Browserify; a minified bundle is known by its lines. */
const bundlerMarker =
  /^[ \t]*(?:function __webpack_require__\(|var __commonJS(?:Min)? = |\/\*{6}\/|var parcelRequire|parcelRequire ?=|\(function\(\)\{function r\(e,n,t\))/m;

/** A much faster test that every match of `bundlerMarker` passes. */
const bundlerWord = /__webpack_require__|__commonJS|\/\*{6}\/|parcelRequire|function r\(e,n,t\)/;

/** What a compiler ends its files with; a map that is part of the file makes a long line of it. */
const sourceMapComment = /^\n?\/\/[#@] ?sourceMappingURL=[^\n]*\s*$/;

/** Nobody writes longer lines, but for the texts in them: a picture, or JSON in quotes. */
const maxLineLength = 1_000;

export function isGenerated(text: string): boolean {
  const isBundled = bundlerWord.test(text) && bundlerMarker.test(text);
  return isBundled || sourceMapComment.test(text.slice(text.lastIndexOf('\n//'))) || isMinified(text);
}

/** Most of it lies in lines of code that are too long for people. */
function isMinified(text: string): boolean {
  let longLinesLength = 0;
  for (let start = 0; start < text.length; ) {
    const next = text.indexOf('\n', start);
    const end = next === -1 ? text.length : next;
    if (end - start > maxLineLength && removeStrings(text.slice(start, end)).length > maxLineLength)
      longLinesLength += end - start;
    start = end + 1;
  }
  return longLinesLength > text.length / 2;
}

function removeStrings(line: string): string {
  return line.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'|`[^`\\]*(?:\\.[^`\\]*)*`/g, '');
}
