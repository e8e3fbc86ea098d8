/** Gives a text the format in which the listener parses it, in TypeScript, Python, Go and C#. */
import type { Field, PayloadSite, PayloadType, StringFormat } from '../payloadType.ts';
import { changeSlot, type MessageSlot } from './messageSlot.ts';
import type { Sources } from './sources.ts';
import { expand, withoutNull } from './typeAlgebra.ts';

export interface ParsedText extends MessageSlot {
  readonly format: StringFormat;
}

/** A sample of `decimal` is a whole number. The layout of Go's `time.Parse` follows the function's name. */
const parsers: readonly (readonly [RegExp, StringFormat])[] = [
  [/^(?:(?:Number\.)?parseInt|BigInt|int|strconv\.(?:Atoi|ParseInt|ParseUint))$/, 'decimal'],
  [/^(?:(?:int|long|Int32|Int64)\.(?:Try)?Parse|Convert\.ToInt(?:32|64))$/, 'decimal'],
  [/^(?:(?:Number\.)?parseFloat|Number|float|(?:decimal\.)?Decimal|strconv\.ParseFloat)$/, 'decimal'],
  [/^(?:decimal|double|float)\.(?:(?:Try)?Parse|NewFromString)$/, 'decimal'],
  [/^(?:UUID|uuid\.(?:UUID|Parse|ParseBytes|MustParse|FromString)|Guid\.(?:Try)?Parse)$/, 'uuid'],
  [/^(?:Date|Date\.parse|(?:datetime\.){1,2}fromisoformat|DateTime(?:Offset)?\.(?:Try)?Parse)$/, 'date-time'],
  [/^time\.Parse time\.RFC3339(?:Nano)?$/, 'date-time'],
  [/^(?:(?:datetime\.)?date\.fromisoformat|time\.Parse (?:time\.DateOnly|"2006-01-02"))$/, 'date'],
];

export function findParsedFormat(callee: string): StringFormat | undefined {
  return parsers.find(([pattern]) => pattern.test(callee))?.[1];
}

export function applyParsedTexts(
  payload: PayloadSite,
  texts: readonly ParsedText[],
  sources: Sources,
): PayloadSite {
  let result = payload;
  for (const text of texts) {
    const type: PayloadType = { kind: 'string', format: text.format };
    const change = (field: Field): Field => {
      const declared = expand(withoutNull(field.type), sources);
      // Functions such as `int` and `Date` also accept numbers, so only a plain string changes.
      if (declared.kind !== 'string' || declared.format !== undefined) return field;
      if (withoutNull(field.type).kind === field.type.kind) return { ...field, type };
      return { ...field, type: { kind: 'union', options: [type, { kind: 'null' }] } };
    };
    result = changeSlot(result, text, change, sources);
  }
  return result;
}
