/**
 * Sends dead letters back to their original topics, and tracks which ones were sent while the dashboard is
 * open.
 */
import type { StoredRecord } from '../../messages/message.ts';
import type { RecordList } from '../../messages/recordList.ts';
import type { DashboardFrame } from '../viewSession.ts';
import type { MessagesState } from './messagesProtocol.ts';
import type { RecordPosition } from './messagesRequests.ts';
import { hasWholeTopic } from './messagesSummary.ts';
import { type SendBackDialogs, sendBack } from './sendBack.ts';

export interface DeadLetterDependencies {
  readonly sendBackDialogs: SendBackDialogs;
}

export class DeadLetters {
  readonly #frame: DashboardFrame;
  readonly #dialogs: SendBackDialogs;
  /** The partition and offset of each record that was sent back, as a string, grouped by topic. */
  readonly #sentKeys = new Map<string, Set<string>>();

  constructor(frame: DashboardFrame, { sendBackDialogs }: DeadLetterDependencies) {
    this.#frame = frame;
    this.#dialogs = sendBackDialogs;
  }

  /** @param position The record to send back, or null for all records that are shown. */
  async sendBack(position: RecordPosition | null, list: RecordList, state: MessagesState): Promise<void> {
    const record = position && list.find(position.partition, position.offset);
    if (record === undefined) return this.#frame.post({ type: 'recordsResult', result: { kind: 'gone' } });
    const service = this.#frame.connection?.service;
    const records = record === null ? list.shown : [record];
    if (service === undefined || records.length === 0) return;
    const sentKeys = this.#getSentKeys(state.query.topic);
    const selection = {
      records,
      isPartial: record === null && !hasWholeTopic(state),
      wasSent: (candidate: StoredRecord) => sentKeys.has(toPositionKey(candidate)),
      onSent: (sent: readonly StoredRecord[]) => {
        for (const candidate of sent) sentKeys.add(toPositionKey(candidate));
      },
    };
    await sendBack(selection, service, this.#dialogs);
    this.#frame.notifyActivity();
  }

  /** Returns a function that checks whether a message of this topic was sent back. */
  createSentCheck(topic: string): (position: RecordPosition) => boolean {
    const sentKeys = this.#getSentKeys(topic);
    return (position) => sentKeys.has(toPositionKey(position));
  }

  /**
   * Returns the positions of a topic's records that were sent back. The lookup includes the topic ID, because
   * a recreated topic has different messages at the same offsets.
   */
  #getSentKeys(topic: string): Set<string> {
    const { cluster } = this.#frame;
    const id = cluster?.topics.find(({ name }) => name === topic)?.id;
    const identity = `${cluster?.clusterId} ${id} ${topic}`;
    const sentKeys = this.#sentKeys.get(identity) ?? new Set();
    this.#sentKeys.set(identity, sentKeys);
    return sentKeys;
  }
}

function toPositionKey({ partition, offset }: RecordPosition): string {
  return `${partition} ${offset}`;
}
