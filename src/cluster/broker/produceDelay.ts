/**
 * Holds back the next Produce request of a connection while it writes to a slowed topic. The request waits
 * before its append, so a client gains nothing by reconnecting.
 */
import { ProtocolError, Reader } from '../../formats/protocol/bytes.ts';
import { decodeRequestHeader } from '../../formats/protocol/frames.ts';
import { produceApi } from '../../formats/protocol/messages/produce.ts';
import type { Broker } from './broker.ts';
import type { ProduceRequest } from './handlers/00-produce.ts';
import { findTopic } from './handlers/leaderPartition.ts';

/** The time between two checks of a delayed request. */
export const produceRetryMs = 20;

export class ProduceDelay {
  readonly #broker: Broker;
  #next: { readonly topicIds: readonly string[]; readonly startMs: number } | undefined;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  /** Returns true if the connection's next request must wait. */
  mustWait(frame: Buffer): boolean {
    const { memoryLimit, timers } = this.#broker;
    if (!memoryLimit.mayDelay) return false;
    this.#next ??= { topicIds: this.#listTopicIds(frame), startMs: timers.now };
    // Each slowed topic of the request records the wait.
    const { topicIds, startMs } = this.#next;
    const delaysMs = topicIds.map((topicId) => memoryLimit.getDelayMs(topicId, timers.now));
    return delaysMs.some((delayMs) => timers.now < startMs + delayMs);
  }

  /** Called when a request starts. */
  reset(): void {
    this.#next = undefined;
  }

  #listTopicIds(frame: Buffer): readonly string[] {
    const { topicData = [] } = peekProduce(frame) ?? {};
    return topicData.flatMap(({ name, topicId }) => findTopic(this.#broker, name, topicId)?.id ?? []);
  }
}

export function isProduce(frame: Buffer): boolean {
  return frame.length >= 2 && frame.readInt16BE(0) === produceApi.key;
}

/** Decodes a queued frame. Returns undefined unless it is a valid Produce request. */
export function peekProduce(frame: Buffer): ProduceRequest | undefined {
  if (!isProduce(frame)) return undefined;
  try {
    const reader = new Reader(frame);
    const { apiVersion } = decodeRequestHeader(reader, () => produceApi);
    if (apiVersion < produceApi.minVersion || apiVersion > produceApi.maxVersion) return undefined;
    return produceApi.request.read(apiVersion, reader);
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
