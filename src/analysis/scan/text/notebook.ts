/**
 * Combines the code cells of a Jupyter notebook into one Python example. Topic names in it are treated like
 * names in documentation.
 */
import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import type { RecogniserInput } from '../recogniserInput.ts';
import type { RecogniserResult } from '../recogniserResult.ts';

export function findInNotebook({ text }: RecogniserInput): RecogniserResult {
  const root = parseTree(text);
  let program = '';
  for (const cell of (root && findNodeAtLocation(root, ['cells']))?.children ?? []) {
    const source = findNodeAtLocation(cell, ['source']);
    if (source === undefined || findNodeAtLocation(cell, ['cell_type'])?.value !== 'code') continue;
    const lines = source.children ?? [source];
    const [first, last] = [lines[0], lines.at(-1)];
    if (first === undefined || last === undefined) continue;
    const code = unescapeLines(text.slice(first.offset + 1, last.offset + last.length - 1));
    program = program.padEnd(first.offset + 1, '\n') + code.replace(/^([ \t]*)[%!]/gm, '$1#');
  }
  return { names: [], examples: [{ path: 'notebook.py', text: program, start: 0 }] };
}

/**
 * Matches one of three things in JSON-encoded Python code: a line end, a single-line string literal, or any
 * other escape sequence. A line end includes a preceding Python line continuation and a following JSON comma.
 */
const escapeSequence =
  /((?:\\\\)?(?:\\r)?\\n(?:",\s*")?)|[bfru]{0,2}(?:\\"){3}|([bfru]{0,2}\\"(?:[^\\"]|\\\\(?:\\.|[^\\"]))*\\")|\\./g;

/**
 * Converts JSON strings to Python code of the same length, so that each name keeps its offset in the file.
 */
function unescapeLines(lines: string): string {
  return lines.replace(escapeSequence, (raw: string, lineEnd?: string, literal?: string) => {
    if (lineEnd !== undefined) return (lineEnd.startsWith('\\\\') ? '\\\n' : '\n').padStart(raw.length);
    const decoded = raw.replace(/\\(.)/g, (_, character: string) => (character === 't' ? '\t' : character));
    return (literal === undefined ? decoded : ` ${decoded}`).padEnd(raw.length);
  });
}
