/** Why records that were sent together were not all acknowledged, and how far that went. */
import { KafkaError } from '../errors.ts';
import type { SentRecord } from '../model.ts';

export class SendError extends KafkaError {
  /** The one that was refused, as its place among them, where that is known. */
  readonly record: number | undefined;
  /** Those that arrived all the same. */
  readonly acknowledged: readonly SentRecord[];

  constructor(reason: KafkaError, record: number | undefined, acknowledged: readonly SentRecord[] = []) {
    const { code, name, retriable, message } = reason;
    super({ code, name, retriable, message }, reason);
    this.record = record;
    this.acknowledged = acknowledged;
  }

  /** How many were acknowledged. */
  get sent(): number {
    return this.acknowledged.length;
  }
}
