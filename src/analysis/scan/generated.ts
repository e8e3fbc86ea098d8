/**
 * Detects minified, bundled and compiled code. Users should change topic names in the original source and not
 * in such files. Only the content is checked, not the file name.
 */

/**
 * The markers of webpack, esbuild, Parcel and Browserify. A minified bundle is detected by its line length
 * instead.
 */
const bundlerMarker =
  /^[ \t]*(?:function __webpack_require__\(|var __commonJS(?:Min)? = |\/\*{6}\/|var parcelRequire|parcelRequire ?=|\(function\(\)\{function r\(e,n,t\))/m;

/** A fast check that runs before `bundlerMarker`. It matches every text that `bundlerMarker` matches. */
const bundlerWord = /__webpack_require__|__commonJS|\/\*{6}\/|parcelRequire|function r\(e,n,t\)/;

/** The comment that compilers append to their output. An inline source map makes this line very long. */
const sourceMapComment = /^\n?\/\/[#@] ?sourceMappingURL=[^\n]*\s*$/;

/**
 * A longer line is considered minified. String literals do not count towards the length, because handwritten
 * code may embed an image or JSON in a string.
 */
const maxLineLength = 1_000;

export function isGenerated(text: string): boolean {
  const isBundled = bundlerWord.test(text) && bundlerMarker.test(text);
  return isBundled || sourceMapComment.test(text.slice(text.lastIndexOf('\n//'))) || isMinified(text);
}

/** Returns true if more than half of the text is in very long lines of code. */
function isMinified(text: string): boolean {
  let longLinesLength = 0;
  for (let start = 0; start < text.length;) {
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
