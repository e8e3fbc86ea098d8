/** A fake cluster that is not Eddy, with a clock and request counters. */
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { ProgressReader } from '../../../../src/client/diagnosis/progressReader.ts';
import { localError } from '../../../../src/client/errors.ts';
import type { GroupDetail } from '../../../../src/client/model.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';

export const orders = { topic: 'orders', partition: 0 };

/** One partition and one group. Offsets below `end` that are not in `messages` are markers. */
export class OtherKafka {
  now = 1_700_000_000_000;
  messages: readonly number[] = [0, 1, 3, 4];
  end = 6;
  committed: number | undefined = 0;
  state = 'Stable';
  hasPartition = true;
  subscribedTopics = ['orders'];
  /** A partition that no member owns. */
  unowned: { topic: string; partition: number; end: number; committed?: number } | undefined;
  isReadable = true;
  readCount = 0;
  offsetsCount = 0;
  memberId = 'a';
  /** The start of an open transaction. */
  lastStable: number | undefined;
  messageAgeMs = 1_000;
  readonly admin = { describeOpenTransactions: async () => [] };
  readonly reader = new ProgressReader(this, () => this.now);

  async eddy() {
    return undefined;
  }

  async offsets(topics: readonly string[] = ['orders']) {
    this.offsetsCount++;
    return [{ ...orders, end: this.lastStable ?? this.end }, ...(this.unowned ? [this.unowned] : [])]
      .filter(({ topic }) => topics.includes(topic))
      .map(({ topic, partition, end }) => ({ topic, partition, low: 0, high: end }));
  }

  async read(...[{ ranges }, handlers]: Parameters<ClusterService['read']>) {
    this.readCount++;
    const { offset: from = 0, until = 0 } = ranges[0] ?? {};
    const records = this.messages
      .filter((offset) => this.isReadable && offset >= from && offset < until)
      .map(
        (offset) =>
          ({ ...orders, offset, timestamp: this.now - this.messageAgeMs, storedSize: 10 }) as StoredRecord,
      );
    const done = new Promise(setImmediate).then(() => {
      if (!this.isReadable) handlers.onError(localError('CLOSED', 'Not authorized.'));
      void handlers.onRecords(records);
      handlers.onEnd?.(orders);
    });
    return { done, pause() {}, resume() {}, async close() {} };
  }

  async describeGroup(): Promise<GroupDetail> {
    const { state, committed, end, subscribedTopics, unowned } = this;
    const assignment = this.hasPartition ? [{ topic: 'orders', partitions: [0] }] : [];
    const members =
      state === 'Empty'
        ? []
        : [{ memberId: this.memberId, clientId: 'app', host: '', assignment, subscribedTopics }];
    const owned = { ...orders, start: 0, end, committed, lag: undefined, removed: 0, memberId: 'a' };
    const partitions =
      unowned?.committed === undefined ? [owned] : [owned, { ...owned, ...unowned, memberId: undefined }];
    return {
      groupId: 'billing',
      state,
      protocolType: 'consumer',
      protocol: '',
      coordinator: 1,
      members,
      partitions,
    };
  }

  async poll(afterMs = 0) {
    this.now += afterMs;
    const [group] = await this.reader.addProgress([await this.describeGroup()]);
    const { status, waiting, isApproximate, isFine, fact } = group?.progress ?? {};
    return { status, waiting, isApproximate, isFine, fact: fact?.type };
  }
}
