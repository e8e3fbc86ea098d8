/** What the readers of a `.proto` text's parts share. */
import type { DescriptorProto, FileDescriptorProto } from './library.ts';
import type { ProtoTokenizer, SourceRange } from './tokens.ts';

export interface ProtoParseContext {
  readonly tokens: ProtoTokenizer;
  readonly file: FileDescriptorProto;
  /** Where the name of a message, field or such stands; of an import, by its path. */
  readonly places: Map<object | string, SourceRange>;
  /** Where the name of a field's type stands. */
  readonly typePlaces: Map<object, SourceRange>;
  /** Messages that no one has written: the entries of `map<…>`. */
  readonly mapEntries: Set<DescriptorProto>;
}

/** An optional field of a descriptor is absent, never undefined. */
export function setIfDefined<T extends object, K extends keyof T>(
  target: T,
  key: K,
  value: T[K] | undefined,
): void {
  if (value !== undefined) target[key] = value;
}

export const maxFieldNumber: number = 2 ** 29 - 1;

/** `4, 6 to 9, 20 to max`; `end` is the last number of a range. */
export function readRanges(tokens: ProtoTokenizer, max: number): { start: number; end: number }[] {
  const ranges: { start: number; end: number }[] = [];
  do {
    const start = tokens.integer();
    const end = !tokens.skip('to') ? start : tokens.skip('max') ? max : tokens.integer();
    ranges.push({ start, end });
  } while (tokens.skip(','));
  return ranges;
}

/** What a type keeps free: numbers, or names in quotes; editions write names without quotes. */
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
