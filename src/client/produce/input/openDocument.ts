/** Opens a JSON document of any size for the message reader. */
import { lineNumberAt } from '../../../base/lineIndex.ts';
import { openLargeJsonDocument } from '../../../formats/messages/input/largeJsonDocument.ts';
import { detectTool } from '../../../formats/messages/input/tools/toolLayouts.ts';
import { type JsonItem, splitJsonDocument } from '../../../formats/messages/json/jsonDocument.ts';
import { type LargeText, TextWindow } from '../../../formats/messages/textWindow.ts';

/** Yields empty batches while it validates a large array. The items can be iterated repeatedly. */
export function* openDocument(
  document: LargeText,
  onStatusLine: (line: number) => void,
): Generator<readonly never[], { readonly items: Iterable<JsonItem>; readonly isArray: boolean }> {
  const isArray = /^\s*\[/.test(new TextWindow(document).text);
  if (typeof document !== 'string')
    return { isArray, items: yield* openLargeJsonDocument(document, onStatusLine) };
  const text = skipStatusLines(document, onStatusLine);
  return { isArray, items: { [Symbol.iterator]: () => splitJsonDocument(text) } };
}

/** A copy of the terminal after `kcat -J | jq` has status lines between the objects. */
function skipStatusLines(document: string, onStatusLine: (line: number) => void): string {
  const start = document.indexOf('\n% ') + 1;
  if (start === 0) return document;
  const text = document.replace(/\n% .*/g, '\n');
  const [first] = splitJsonDocument(text);
  if (detectTool([first?.json ?? '']) !== 'kcat') return document;
  onStatusLine(lineNumberAt(document, start));
  return text;
}
