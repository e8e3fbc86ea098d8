/** Posts the histories of the selected message, and of the visible rows or the steps of a trace. */

import { Poller } from '../../../../base/async/poller.ts';
import { errorMessage } from '../../../../base/errors.ts';
import { inBackground } from '../../../../client/connection/inBackground.ts';
import { toRanges } from '../../../../client/consume/partitionSpans.ts';
import { readsTopic } from '../../../../client/groups/groupsOfTopic.ts';
import { HistoryReader } from '../../../../client/history/historyReader.ts';
import type { GroupDetail, PartitionOffsets } from '../../../../client/model.ts';
import type { PartitionMessageCount } from '../../../../cluster/diagnosis/clusterState.ts';
import { compareOutcomes, judgeOutcome } from '../../../../cluster/diagnosis/history/judgeOutcome.ts';
import type { ServiceNames } from '../../../../services/flow/serviceNames.ts';
import type { ServiceNameReader } from '../../flow/serviceNameReader.ts';
import type { DashboardFrame } from '../../viewSession.ts';
import type { RecordPosition } from '../messagesRequests.ts';
import type {
  DeliveriesState,
  GroupDelivery,
  MessageHistory,
  NamedDelivery,
  ShownHistory,
} from './deliveriesProtocol.ts';
import { nameHistory } from './nameHistory.ts';
import { RangeSet } from './rangeSet.ts';

export interface DeliveryDependencies {
  readonly serviceNames?: Pick<ServiceNameReader, 'read'>;
  readonly live: {
    readonly snapshot:
      | {
          readonly groups: readonly GroupDetail[];
          readonly offsets?: readonly PartitionOffsets[];
          readonly messageCounts?: readonly PartitionMessageCount[];
        }
      | undefined;
  };
}

export interface WatchedMessages {
  readonly topics: readonly string[];
  readonly selected: RecordPosition | undefined;
  readonly rows: readonly RecordPosition[];
  /** undefined unless a trace is open. */
  readonly steps: readonly RecordPosition[] | undefined;
}

const maxRowGroups = 5;
const maxDetailGroups = 200;

export class DeliveryWatcher {
  readonly #frame: DashboardFrame;
  readonly #deps: DeliveryDependencies;
  readonly #getWatched: () => WatchedMessages;
  readonly #poller = new Poller(() => inBackground(() => this.#post()));

  constructor(frame: DashboardFrame, dependencies: DeliveryDependencies, getWatched: () => WatchedMessages) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#getWatched = getWatched;
  }

  /** Runs in the background, so that a slow response does not delay the messages. */
  refresh(): void {
    void this.#poller.pollNow();
  }

  clear(): void {
    const deliveries: DeliveriesState = { selected: null, rows: [], groups: [], error: null };
    this.#frame.postIfChanged({ type: 'deliveries', deliveries });
  }

  /** Returns the groups whose commits are on screen. */
  listShownGroups(): readonly string[] {
    const { selected, steps = [] } = this.#getWatched();
    const topics = [selected, ...steps].flatMap((position) => position?.topic ?? []);
    return this.#listReaders([...new Set(topics)]);
  }

  #listReaders(topics: readonly string[]): readonly string[] {
    return (this.#deps.live.snapshot?.groups ?? [])
      .filter((group) => topics.some((topic) => readsTopic(group, topic)))
      .sort(
        (a, b) =>
          Number(a.isFolded === true) - Number(b.isFolded === true) || (a.groupId < b.groupId ? -1 : 1),
      )
      .map(({ groupId }) => groupId);
  }

  async #post(): Promise<boolean> {
    const { connection } = this.#frame;
    if (connection === undefined) return false;
    const watched = this.#getWatched();
    const polledGroups = this.#deps.live.snapshot?.groups;
    const groups = this.#listReaders(watched.topics);
    const reader = new HistoryReader(connection.service, polledGroups && (() => polledGroups));
    const foldedIds = new Set(polledGroups?.filter(({ isFolded }) => isFolded).map(({ groupId }) => groupId));
    let deliveries: DeliveriesState;
    try {
      const [[selected = null], rows] = await Promise.all([
        readShown(
          reader,
          watched.selected === undefined ? [] : [watched.selected],
          maxDetailGroups,
          foldedIds,
        ),
        readRows(reader, watched, foldedIds),
      ]);
      const hasMessages = selected !== null || rows.length > 0;
      const names = hasMessages ? await this.#deps.serviceNames?.read() : undefined;
      deliveries = {
        selected: selected && addServices(selected, names),
        rows: rows.map((row) => addServices(row, names)),
        groups,
        error: null,
      };
    } catch (error) {
      deliveries = { selected: null, rows: [], groups, error: errorMessage(error) };
    }
    if (connection === this.#frame.connection) this.#frame.postIfChanged({ type: 'deliveries', deliveries });
    return deliveries.error === null;
  }
}

async function readRows(
  reader: HistoryReader,
  { rows, steps }: WatchedMessages,
  foldedIds: ReadonlySet<string>,
): Promise<readonly ShownHistory[]> {
  if (steps !== undefined) return await readShown(reader, steps, maxRowGroups, foldedIds);
  const exceptions = await reader.listExceptions(rows.map(({ topic }) => topic));
  const exceptional = new RangeSet(toRanges(exceptions ?? []));
  const marked = rows.filter((row) => exceptional.has(row));
  return await readShown(reader, marked, maxRowGroups, foldedIds);
}

async function readShown(
  reader: HistoryReader,
  positions: readonly RecordPosition[],
  maxGroups: number,
  foldedIds: ReadonlySet<string>,
): Promise<readonly ShownHistory[]> {
  const histories = await reader.readHistories(positions);
  return positions.map(({ topic, partition, offset }, index) => {
    const history = histories[index] as MessageHistory;
    const deliveries = history.deliveries
      .map((delivery) => markFolded(delivery, foldedIds))
      .sort((a, b) => rank(a) - rank(b) || compareOutcomes(judgeOutcome(a), judgeOutcome(b)))
      .slice(0, maxGroups);
    const omittedGroups = history.deliveries.length - deliveries.length;
    return { topic, partition, offset, history: { ...history, deliveries }, omittedGroups };
  });
}

function addServices(shown: ShownHistory, names: ServiceNames | undefined): ShownHistory {
  if (names === undefined) return shown;
  return { ...shown, history: nameHistory(shown.topic, shown.history, names) };
}

/** A group that has failed or stopped on the message keeps its row. */
function markFolded(delivery: GroupDelivery, foldedIds: ReadonlySet<string>): NamedDelivery {
  const { group, isExceptional, state, copies } = delivery;
  const isNotable = isExceptional || state === 'received' || copies !== undefined;
  return foldedIds.has(group) && !isNotable ? { ...delivery, isFolded: true } : delivery;
}

function rank({ isExceptional, state, isFolded }: NamedDelivery): number {
  if (isFolded) return state === 'committed' ? 3 : 4;
  if (isExceptional) return 0;
  return state === 'committed' ? 2 : 1;
}
