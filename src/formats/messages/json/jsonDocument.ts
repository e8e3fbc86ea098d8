/** Checks JSON text, and locates its errors. */
import { errorMessage } from '../../../base/errors.ts';
import { parseJson } from '../../schema/exactJson.ts';

/** The JSON of one message or value. */
export interface JsonItem {
  /** The first line of the item, starting at 1. */
  readonly line: number;
  readonly json: string;
}

/** The error of `JSON.parse` does not always contain a position, and `parseJson` can reach a limit first. */
export function locateJsonError(
  text: string,
  error: string,
): { readonly offset: number; readonly reason: string } {
  const { problem } = parseJson(text);
  if (problem !== undefined && !problem.message.includes(' at most '))
    return { offset: problem.start, reason: problem.message.replace(/^Invalid JSON: /, '') };
  return { offset: Math.min(findErrorOffset(text, error) ?? 0, text.length - 1), reason: error };
}

function findErrorOffset(text: string, error: string): number | undefined {
  if (error.startsWith('Unexpected end')) return text.length;
  const position = /in JSON at position (\d+)/.exec(error)?.[1];
  return position === undefined ? undefined : Number(position);
}

/** Returns the syntax error, or undefined if the text is valid JSON. */
export function findJsonError(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}

/** Returns the state of the array or object at the start of a text. An `open` one is valid so far. */
export function checkFirstValue(text: string): 'complete' | 'open' | 'invalid' {
  if (!/^\s*[[{]/.test(text)) return 'invalid';
  const error = findJsonError(text);
  if (error === undefined || /after JSON at position \d/.test(error)) return 'complete';
  return (findErrorOffset(text, error) ?? 0) >= text.length ? 'open' : 'invalid';
}

export function isJson(text: string): boolean {
  return findJsonError(text) === undefined;
}
