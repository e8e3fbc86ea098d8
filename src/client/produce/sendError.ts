/** Why records that were sent together were not all acknowledged, and how far that went. */
import { KafkaError } from '../errors.ts';
import type { SentRecord } from '../model.ts';

export class SendError extends KafkaError {
  /** The one that was refused, as its place among them, where that is known. */
  readonly record: number | undefined;
  /** The result of each record by its position, or undefined if it was not acknowledged. */
  readonly acknowledged: readonly (SentRecord | undefined)[];

  constructor(reason: KafkaError, record: number | undefined, acknowledged: SendError['acknowledged'] = []) {
    const { code, name, retriable, message } = reason;
    super({ code, name, retriable, message }, reason);
    this.record = record;
    this.acknowledged = acknowledged;
  }
}
