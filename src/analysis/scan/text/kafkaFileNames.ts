/**
 * Finds the topics of a `.kafka` file. A name with a template is skipped, because it is known only at run
 * time.
 */
import { parseKafkaFile } from '../../../formats/kafkaFile/parse.ts';
import type { RecogniserInput } from '../recogniserInput.ts';
import type { RecogniserResult } from '../recogniserResult.ts';

export function findInKafkaFile({ text }: RecogniserInput): RecogniserResult {
  return {
    names: parseKafkaFile(text).blocks.flatMap(({ start, block }) =>
      block.properties
        .filter(
          ({ name, value }) => name.text === 'topic' && value.text !== '' && !/\{\{|\$\{/.test(value.text),
        )
        .map(({ value }) => ({ name: value.text, start: start + value.start, end: start + value.end })),
    ),
  };
}
