/**
 * Generates records for a compacted topic, with few keys and some tombstones. Each key belongs to one
 * producer.
 */
import type { CompactionChecker } from '../checkers/compactionChecker.ts';
import { type ClientHost, randomInt } from './clientHost.ts';
import type { ProducerContent } from './producer.ts';

const keyCount = 4;

export function keyedContent(host: ClientHost, checker: CompactionChecker): ProducerContent {
  return {
    generate(producer, first, count) {
      const entries = Array.from({ length: count }, (_, index) => {
        const key = `${producer}/k${randomInt(host, keyCount)}`;
        const number = first + index;
        const isTombstone = randomInt(host, 8) === 0;
        checker.onSent(key, number, isTombstone);
        const value = isTombstone ? null : Buffer.from(String(number));
        return { name: `${key}=${number}`, record: { key: Buffer.from(key), value } };
      });
      return { values: entries.map(({ name }) => name), records: entries.map(({ record }) => record) };
    },
    acknowledged(_topic, partition, baseOffset, values) {
      values.forEach((value, index) => {
        const [key = '', number] = value.split('=');
        checker.onAcknowledged(key, partition, baseOffset + index, Number(number));
      });
    },
  };
}
