/** Sends dead letters back to their original topics, and marks those that were sent. */

import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { Draft } from '../publish/publishRequests.ts';
import { getSourceId, type MarkedRecord, type SentMark, SentMarks } from '../publish/sentMarks.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { createTargetFinder } from './createTargetFinder.ts';
import type { DeliveryDependencies } from './deliveries/deliveryWatcher.ts';
import { type SendBackDialogs, sendBack } from './sendBack.ts';
import { showsFailure } from './showsFailure.ts';

export interface DeadLetterDependencies extends Pick<DeliveryDependencies, 'live'> {
  readonly sendBackDialogs: SendBackDialogs;
  readonly workspaceState: UntypedStorage;
}

export class DeadLetters {
  readonly #frame: DashboardFrame;
  readonly #dialogs: SendBackDialogs;
  readonly #live: DeadLetterDependencies['live'];
  readonly #marks: SentMarks;

  constructor(frame: DashboardFrame, { sendBackDialogs, live, workspaceState }: DeadLetterDependencies) {
    this.#frame = frame;
    this.#dialogs = sendBackDialogs;
    this.#live = live;
    this.#marks = new SentMarks(workspaceState);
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
    const cluster = this.#frame.cluster ?? (await service.metadata());
    let sentCount = 0;
    const selection = {
      records,
      isPartial,
      groupIds: this.#listGroupIds(),
      createSentCheck: () => this.#marks.createCheck(cluster),
      mark: (marked: readonly StoredRecord[], mark: SentMark | undefined) => {
        if (mark === 'sent') sentCount += marked.length;
        void this.#marks.set(cluster, marked, mark);
      },
    };
    await sendBack(selection, service, this.#dialogs);
    if (sentCount > 0) this.#frame.post({ type: 'recordsSentBack' });
    this.#frame.notifyActivity();
  }

  /** Returns the position that a draft stores, so that it can mark the dead letter after a reload. */
  toDraftSource({ topic, partition, offset, timestamp }: StoredRecord, target: string): Draft['deadLetter'] {
    return { sourceId: getSourceId(this.#frame.cluster, topic), topic, partition, offset, timestamp, target };
  }

  /** Returns a function that checks whether a message was sent back. */
  createSentCheck(): (record: MarkedRecord) => SentMark | undefined {
    return this.#marks.createCheck(this.#frame.cluster);
  }

  #listGroupIds(): readonly string[] {
    return this.#live.snapshot?.groups.map(({ groupId }) => groupId) ?? [];
  }
}
