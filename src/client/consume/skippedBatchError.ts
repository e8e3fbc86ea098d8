/** The error for a batch that could not be decoded. Reading continues after the batch. */
import { errorMessage } from '../../base/errors.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';

export class SkippedBatchError extends Error {
  readonly location: TopicPartition;

  constructor(location: TopicPartition, cause: unknown) {
    super(errorMessage(cause), { cause });
    this.name = 'SkippedBatchError';
    this.location = location;
  }
}
