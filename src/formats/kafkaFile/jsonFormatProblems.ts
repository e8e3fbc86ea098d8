/** Reports a key or value that has the format `json` but is not JSON. */
import { parseJson } from '../schema/exactJson.ts';
import { createJsonProblem, type SchemaEncoder } from './formats.ts';
import { readProducerFields } from './producerFields.ts';
import { tryEncoding } from './schemaUses.ts';
import { findProperty, isVerbatim, type KafkaFileProblem, type ProducerBlock, shiftSpan } from './syntax.ts';
import type { TemplateFunctions } from './template.ts';
import { inlineRows } from './variables/rows.ts';

/** The time for `{{$timestamp}}`. With 0, a number that continues after the template would be invalid. */
const sampleTimeMs = 1e12;

const jsonChecker: SchemaEncoder = {
  encode(text) {
    const { problem } = parseJson(text);
    return problem === undefined ? { bytes: new Uint8Array() } : { problems: [problem] };
  },
};

/** Skips a side with a schema, because the check of that schema includes the syntax. */
export function jsonFormatProblems(
  block: ProducerBlock,
  functions: TemplateFunctions | undefined,
): readonly KafkaFileProblem[] {
  return (['key', 'value'] as const).flatMap((side) => {
    if (findProperty(block, `${side}-format`)?.value.text !== 'json') return [];
    const fields = readProducerFields(block, () => undefined);
    const text = fields[side];
    if (text === undefined || fields[`${side}Schema`]?.text) return [];
    const sources = (side === 'value' ? inlineRows(block) : undefined) ?? [text];
    return sources.flatMap((source) => {
      const problem = tryEncoding(source.text, jsonChecker, sampleTimeMs, functions)?.problems?.[0];
      if (problem === undefined) return [];
      const { start, end } = isVerbatim(source) ? shiftSpan(problem, source.start) : source;
      return createJsonProblem({ ...problem, start, end });
    });
  });
}
