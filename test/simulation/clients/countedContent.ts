/** Generates numbered records, so that a checker can detect missing, duplicated and reordered ones. */
import { formatProducedValue, type RecordsChecker } from '../checkers/recordsChecker.ts';
import type { ProducerContent } from './producer.ts';

export function countedContent(checker: RecordsChecker): ProducerContent {
  return {
    generate(producer, first, count) {
      const values = Array.from({ length: count }, (_, index) =>
        formatProducedValue({ producer, number: first + index }),
      );
      return { values, records: values.map((value) => ({ key: null, value: Buffer.from(value) })) };
    },
    acknowledged: (topic, partition, baseOffset, values) =>
      checker.onAcknowledged(topic, partition, baseOffset, values),
  };
}
