/** Sends dead letters back to their original topics, and marks those that were sent. */

import type { Disposable } from '../../../base/async/disposable.ts';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { PublishHistory } from '../publish/publishHistory.ts';
import type { PublishResult } from '../publish/publishProtocol.ts';
import type { Draft } from '../publish/publishRequests.ts';
import type { DashboardFrame } from '../viewSession.ts';
import { createTargetFinder } from './createTargetFinder.ts';
import type { DeliveryDependencies } from './deliveries/deliveryWatcher.ts';
import { type SendBackDialogs, sendBack } from './sendBack.ts';
import { type MarkedRecord, type SentMark, SentMarks } from './sentMarks.ts';
import { showsFailure } from './showsFailure.ts';

export interface DeadLetterDependencies extends Pick<DeliveryDependencies, 'live'> {
  readonly sendBackDialogs: SendBackDialogs;
  readonly workspaceState: UntypedStorage;
  readonly publishHistory: PublishHistory;
}

export class DeadLetters {
  readonly #frame: DashboardFrame;
  readonly #dialogs: SendBackDialogs;
  readonly #live: DeadLetterDependencies['live'];
  readonly #marks: SentMarks;
  readonly #subscription: Disposable;

  constructor(
    frame: DashboardFrame,
    { sendBackDialogs, live, workspaceState, publishHistory }: DeadLetterDependencies,
  ) {
    this.#frame = frame;
    this.#dialogs = sendBackDialogs;
    this.#live = live;
    this.#marks = new SentMarks(workspaceState);
    this.#subscription = publishHistory.onDidChange((added) => added && this.#markResent(added.result));
  }

  dispose(): void {
    this.#subscription.dispose();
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
        this.#marks.set(cluster, marked, mark);
      },
    };
    await sendBack(selection, service, this.#dialogs);
    if (sentCount > 0) this.#frame.post({ type: 'recordsSentBack' });
    this.#frame.notifyActivity();
  }

  /** Returns the position that a draft stores, so that it can mark the dead letter after a reload. */
  toDraftSource({ topic, partition, offset, timestamp }: StoredRecord, target: string): Draft['deadLetter'] {
    return { sourceId: this.#getSourceId(topic), topic, partition, offset, timestamp, target };
  }

  /** The mark is uncertain, because the user can have typed another message over the dead letter. */
  #markResent({ draft, topic, partitions }: PublishResult): void {
    const { cluster } = this.#frame;
    const letter = draft?.deadLetter;
    if (cluster === undefined || letter?.target !== topic || partitions.length === 0) return;
    if (letter.sourceId === this.#getSourceId(letter.topic) && this.createSentCheck()(letter) === undefined)
      this.#marks.set(cluster, [letter], 'possiblySent');
  }

  #getSourceId(topic: string): string {
    const { cluster } = this.#frame;
    return `${cluster?.clusterId} ${cluster?.topics.find(({ name }) => name === topic)?.id}`;
  }

  /** Returns a function that checks whether a message was sent back. */
  createSentCheck(): (record: MarkedRecord) => SentMark | undefined {
    return this.#marks.createCheck(this.#frame.cluster);
  }

  #listGroupIds(): readonly string[] {
    return this.#live.snapshot?.groups.map(({ groupId }) => groupId) ?? [];
  }
}
