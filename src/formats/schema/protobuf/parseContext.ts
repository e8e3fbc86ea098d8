/** The state and helpers that the parts of the `.proto` parser share. */
import type { DescriptorProto, FileDescriptorProto } from './library.ts';
import type { ProtoTokenizer, SourceRange } from './tokens.ts';

export interface ProtoParseContext {
  readonly tokens: ProtoTokenizer;
  readonly file: FileDescriptorProto;
  /** The position of each declaration's name. Imports are keyed by their path. */
  readonly ranges: Map<object | string, SourceRange>;
  /** The position of each field's type name. */
  readonly typeRanges: Map<object, SourceRange>;
  /** The synthetic entry messages of `map<…>` fields. */
  readonly mapEntries: Set<DescriptorProto>;
}

/** Sets a property unless the value is undefined. An unset descriptor field must be absent. */
export function setIfDefined<T extends object, K extends keyof T>(
  target: T,
  key: K,
  value: T[K] | undefined,
): void {
  if (value !== undefined) target[key] = value;
}

export const maxFieldNumber: number = 2 ** 29 - 1;

/** Reads ranges such as `4, 6 to 9, 20 to max`. `end` is inclusive. */
export function readRanges(tokens: ProtoTokenizer, max: number): { start: number; end: number }[] {
  const ranges: { start: number; end: number }[] = [];
  do {
    const start = tokens.integer();
    const end = !tokens.skip('to') ? start : tokens.skip('max') ? max : tokens.integer();
    ranges.push({ start, end });
  } while (tokens.skip(','));
  return ranges;
}

/** Reads a `reserved` statement, which lists numbers or names. Names are quoted, except in editions. */
export function readReserved(
  tokens: ProtoTokenizer,
  max: number,
): { readonly names: readonly string[]; readonly ranges: readonly { start: number; end: number }[] } {
  const names: string[] = [];
  const areNumbers = tokens.current.kind === 'number' || tokens.at('-');
  const ranges = areNumbers ? readRanges(tokens, max) : [];
  if (!areNumbers) {
    do names.push(tokens.current.kind === 'name' ? tokens.take().text : tokens.text());
    while (tokens.skip(','));
  }
  tokens.expect(';');
  return { names, ranges };
}
