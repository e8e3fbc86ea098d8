/**
 * Sends dead letters back to their original topics, and tracks which ones were sent while the dashboard is
 * open.
 */

import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { createTargetFinder } from './createTargetFinder.ts';
import type { DeliveryDependencies } from './deliveries/deliveryWatcher.ts';
import type { RecordPosition } from './messagesRequests.ts';
import { type SendBackDialogs, sendBack } from './sendBack.ts';
import { showsFailure } from './showsFailure.ts';

export interface DeadLetterDependencies extends Pick<DeliveryDependencies, 'live'> {
  readonly sendBackDialogs: SendBackDialogs;
}

export class DeadLetters {
  readonly #frame: DashboardFrame;
  readonly #dialogs: SendBackDialogs;
  readonly #live: DeadLetterDependencies['live'];
  /** A key for each record that was sent back. */
  readonly #sentKeys = new Set<string>();

  constructor(frame: DashboardFrame, { sendBackDialogs, live }: DeadLetterDependencies) {
    this.#frame = frame;
    this.#dialogs = sendBackDialogs;
    this.#live = live;
  }

  /** Returns the topic to which the record would be sent back, if it is a dead letter. */
  findTarget(record: StoredRecord): string | undefined {
    if (!showsFailure(record)) return undefined;
    const topics = this.#frame.cluster?.topics.map(({ name }) => name) ?? [];
    return createTargetFinder(topics, this.#listGroupIds())(record)?.topic;
  }

  /** @param isPartial True if the records are a list that contains only part of its topics. */
  async sendBack(records: readonly StoredRecord[], isPartial: boolean): Promise<void> {
    const service = this.#frame.connection?.service;
    if (service === undefined || records.length === 0) return;
    const toKey = this.#createKeyFunction();
    let sentCount = 0;
    const selection = {
      records,
      isPartial,
      groupIds: this.#listGroupIds(),
      wasSent: (record: StoredRecord) => this.#sentKeys.has(toKey(record)),
      onSent: (sent: readonly StoredRecord[]) => {
        sentCount += sent.length;
        for (const record of sent) this.#sentKeys.add(toKey(record));
      },
    };
    await sendBack(selection, service, this.#dialogs);
    if (sentCount > 0) this.#frame.post({ type: 'recordsSentBack' });
    this.#frame.notifyActivity();
  }

  /** Returns a function that checks whether a message was sent back. */
  createSentCheck(): (position: RecordPosition) => boolean {
    if (this.#sentKeys.size === 0) return () => false;
    const toKey = this.#createKeyFunction();
    return (position) => this.#sentKeys.has(toKey(position));
  }

  #listGroupIds(): readonly string[] {
    return this.#live.snapshot?.groups.map(({ groupId }) => groupId) ?? [];
  }

  /** A key includes the topic ID, because a recreated topic has different messages at the same offsets. */
  #createKeyFunction(): (position: RecordPosition) => string {
    const { cluster } = this.#frame;
    const topicIds = new Map(cluster?.topics.map(({ name, id }) => [name, id]));
    return ({ topic, partition, offset }) =>
      `${cluster?.clusterId} ${topicIds.get(topic)} ${topic} ${partition} ${offset}`;
  }
}
