/** Sends dead letters back to their original topics, and marks those that were sent. */

import { randomUUID } from 'node:crypto';
import type { Disposable } from '../../../base/async/disposable.ts';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { ClusterInfo } from '../../../client/model.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { PublishHistory } from '../publish/publishHistory.ts';
import type { PublishResult } from '../publish/publishProtocol.ts';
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
  /** The dead letter that Edit and resend has last put into the form. */
  #edited: { id: string; record: StoredRecord; target: string; cluster: ClusterInfo | undefined } | undefined;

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

  /** Returns the `deadLetterId` for the draft. */
  startEdit(record: StoredRecord, target: string): string {
    this.#edited = { id: randomUUID(), record, target, cluster: this.#frame.cluster };
    return this.#edited.id;
  }

  /** Marks the edited dead letter once its draft has reached the original topic. */
  #markResent({ draft, topic, partitions }: PublishResult): void {
    const edited = this.#edited;
    if (edited?.cluster === undefined || edited.id !== draft?.deadLetterId) return;
    if (topic === edited.target && partitions.length > 0)
      this.#marks.set(edited.cluster, [edited.record], 'sent');
  }

  /** Returns a function that checks whether a message was sent back. */
  createSentCheck(): (record: MarkedRecord) => SentMark | undefined {
    return this.#marks.createCheck(this.#frame.cluster);
  }

  #listGroupIds(): readonly string[] {
    return this.#live.snapshot?.groups.map(({ groupId }) => groupId) ?? [];
  }
}
