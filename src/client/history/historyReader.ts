/**
 * Reads what happened to messages, from any cluster. An Eddy cluster reports its history. For another
 * cluster, the result contains only what the committed offsets prove.
 */
import type { FailureOverview, FailureTopic } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import type { MessageHistory, PartitionExceptions } from '../../cluster/diagnosis/history/messageHistory.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { ExpiringCache } from '../auth/expiringCache.ts';
import type { ClusterService } from '../clusterService.ts';
import { inBackground } from '../connection/inBackground.ts';
import { localError } from '../errors.ts';
import type { GroupDetail, PartitionOffset } from '../model.ts';
import { queryEddy } from '../queryEddy.ts';
import type { RecordWithHistory } from './historyJson.ts';
import { inferHistories } from './inferHistories.ts';
import { packPositions, splitTopics } from './packRequests.ts';

export type HistoryService = Pick<ClusterService, 'eddy' | 'describeGroups'>;

type GroupSource = () => Promise<readonly GroupDetail[]> | readonly GroupDetail[];

/** Describing all groups for each batch of messages would overload a large cluster. */
const groupsLifetimeMs = 5_000;

export class HistoryReader {
  readonly #service: HistoryService;
  readonly #listGroups: GroupSource;

  /** @param listGroups returns the groups, if the caller polls them anyway */
  constructor(service: HistoryService, listGroups?: GroupSource) {
    const groups = new ExpiringCache(async () => ({
      value: await inBackground(() => service.describeGroups()),
      expiresAtMs: Date.now() + groupsLifetimeMs,
    }));
    this.#service = service;
    this.#listGroups = listGroups ?? (() => groups.get());
  }

  /**
   * Returns one history for each position, in the same order.
   * @throws {KafkaError} if the cluster does not respond
   */
  async readHistories(positions: readonly PartitionOffset[]): Promise<readonly MessageHistory[]> {
    return (await this.readRecorded(positions)) ?? inferHistories(await this.#listGroups(), positions);
  }

  /** Like `readHistories`, but returns a copy of each message with its history. */
  async addHistories(records: readonly StoredRecord[]): Promise<readonly RecordWithHistory[]> {
    const histories = await this.readHistories(records);
    return records.map((record, index) => ({ ...record, history: histories[index] }));
  }

  /** Like `readHistories`, but returns undefined if the cluster does not report its history. */
  async readRecorded(positions: readonly PartitionOffset[]): Promise<readonly MessageHistory[] | undefined> {
    // Adjacent offsets share one span of a request.
    const sorted = positions.toSorted(comparePositions);
    const histories: MessageHistory[] = [];
    while (histories.length < sorted.length) {
      const partitions = packPositions(sorted, histories.length);
      const response = await queryEddy(this.#service, { type: 'readHistory', partitions }, 'history');
      if (response === undefined) return undefined;
      if (response.histories.length === 0)
        throw localError('UNKNOWN', 'The cluster returned no history for the requested messages.');
      histories.push(...response.histories);
    }
    const byPosition = new Map(sorted.map((position, index) => [position, histories[index]]));
    return positions.flatMap((position) => byPosition.get(position) ?? []);
  }

  /**
   * Lists the exceptional messages of topics. Returns undefined if the cluster does not report its history.
   * @throws {KafkaError} if the cluster does not respond
   */
  async listExceptions(topics: readonly string[]): Promise<readonly PartitionExceptions[] | undefined> {
    const lists: (readonly PartitionExceptions[])[] = [];
    for (const names of splitTopics(topics)) {
      const response = await queryEddy(
        this.#service,
        { type: 'listExceptions', topics: names },
        'exceptions',
      );
      if (response === undefined) return undefined;
      lists.push(response.partitions);
    }
    return lists.flat();
  }

  /**
   * The times refer to this machine's clock. The result is empty if the cluster does not report its history.
   * @throws {KafkaError} if the cluster does not respond
   */
  async readFailures(): Promise<FailureOverview> {
    const requestedAt = Date.now();
    const response = await queryEddy(this.#service, { type: 'readFailures' }, 'failures');
    if (response === undefined) return { topics: [], earlyCommitters: [] };
    const { overview, now } = response;
    const receivedAt = Date.now();
    if (now >= requestedAt && now <= receivedAt) return overview;
    // The clocks differ. The converted time can be too late, but never so early that it precedes the send.
    return { ...overview, topics: overview.topics.map((topic) => shiftTimes(topic, receivedAt - now)) };
  }
}

function shiftTimes({ unlinked, unread, ...topic }: FailureTopic, shiftMs: number): FailureTopic {
  return {
    ...topic,
    unlinked: unlinked && { ...unlinked, at: unlinked.at + shiftMs },
    unread: unread.map((copy) => ({ ...copy, at: copy.at + shiftMs, oldestAt: copy.oldestAt + shiftMs })),
  };
}

function comparePositions(a: PartitionOffset, b: PartitionOffset): number {
  if (a.topic !== b.topic) return a.topic < b.topic ? -1 : 1;
  return a.partition - b.partition || a.offset - b.offset;
}
