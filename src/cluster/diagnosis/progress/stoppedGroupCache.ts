/**
 * Caches the progress of groups whose consumers have all disconnected. Tests leave hundreds of them behind.
 * Time alone changes nothing in such a group, except for the ages of its messages.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { GroupState, ProgressSource } from '../clusterState.ts';
import type { ClientActivity } from '../events.ts';
import type { Reader } from '../history/reader.ts';
import type { GroupProgress, Progress } from './groupProgress.ts';
import { measurePartition } from './measurePartition.ts';
import type { GroupHistory, ProgressModel, WaitingPartition } from './progressModel.ts';

export interface GroupResult {
  readonly progress: GroupProgress;
  readonly waitingPartitions: readonly WaitingPartition[];
}

interface Entry extends GroupResult {
  readonly group: GroupState;
  readonly topics: readonly { readonly name: string; readonly version: string }[];
}

type Indexes = Pick<ProgressModel, 'members' | 'readers' | 'deliveries'>;

const maxEntries = 20_000;

export class StoppedGroupCache {
  readonly #indexes: Indexes;
  readonly #entries = new BoundedMap<string, Entry>(maxEntries);
  readonly #measuredAt = new WeakMap<object, number>();

  constructor(indexes: Indexes) {
    this.#indexes = indexes;
  }

  /**
   * Discards the entries that the activity can affect. Only the routine requests of running clients retain
   * any. Call it before the indexes observe the activity.
   */
  observe(activity: ClientActivity): void {
    if (this.#entries.size === 0) return;
    const { members, readers } = this.#indexes;
    switch (activity.type) {
      case 'batchSent':
      case 'fetchCompleted':
      case 'rejected':
        break;
      // The model calls `delete`, unless the request is from one of Eddy's views.
      case 'offsetRead':
        break;
      case 'fetched':
        if (!readers.hasReader(activity)) this.clear();
        break;
      case 'memberActive':
        if (members.findMemberId(activity.client, activity.groupId) !== activity.memberId) this.clear();
        this.delete(activity.groupId);
        break;
      case 'commitSent':
        this.delete(activity.groupId);
        break;
      default:
        this.clear();
    }
  }

  delete(groupId: string): void {
    this.#entries.delete(groupId);
  }

  clear(): void {
    this.#entries.clear();
  }

  /** Returns undefined unless `group` is the object that was measured, and its topics are unchanged. */
  find(source: ProgressSource, group: GroupState): GroupResult | undefined {
    const entry = this.#entries.get(group.groupId);
    if (entry?.group !== group) return undefined;
    for (const { name, version } of entry.topics)
      if (source.getTopicVersion?.(name) !== version) return undefined;
    if (entry.waitingPartitions.length === 0) return entry;
    // The wait of an uncommitted message continues, for the rules and for the next consumer.
    const waitingPartitions = entry.waitingPartitions.map((previous) => {
      const view = { ...previous, source };
      view.measurement = measurePartition(view, this.#indexes.members);
      return view;
    });
    return { progress: entry.progress, waitingPartitions };
  }

  /** Replaces the group's entry. It stores nothing if time alone can still change the result. */
  set(source: ProgressSource, group: GroupState, history: GroupHistory, result: GroupResult): void {
    this.delete(group.groupId);
    if (source.getTopicVersion === undefined || group.members.length > 0) return;
    if (dependsOnTime(result.progress) || !this.#hasDisconnected(history, source.now)) return;
    const topics: Entry['topics'][number][] = [];
    for (const name of new Set(result.progress.partitions.map(({ topic }) => topic))) {
      const version = source.getTopicVersion(name);
      if (version === undefined) return;
      topics.push({ name, version });
    }
    this.#entries.set(group.groupId, { ...result, group, topics });
    this.#measuredAt.set(result.progress, source.now);
  }

  /** Returns the time to which the ages in a cached progress refer. Undefined for any other progress. */
  findMeasuredAt(progress: Pick<GroupProgress, 'partitions'>): number | undefined {
    return this.#measuredAt.get(progress);
  }

  withCurrentAges(progress: GroupProgress, now: number): GroupProgress {
    const elapsedMs = now - (this.findMeasuredAt(progress) ?? now);
    if (elapsedMs === 0) return progress;
    const partitions = progress.partitions.map((partition) => addAge(partition, elapsedMs));
    return { ...addAge(progress, elapsedMs), partitions };
  }

  /** Checks the former members, and every client that can read for the group without being a member. */
  #hasDisconnected({ partitions, lastMemberId, committerId }: GroupHistory, now: number): boolean {
    const { members, readers, deliveries } = this.#indexes;
    const isMemberConnected = (memberId: string): boolean =>
      members.wasConnected(memberId, now) && !members.hadStopped(memberId, now);
    if (lastMemberId !== undefined && isMemberConnected(lastMemberId)) return false;
    for (const history of partitions.values()) {
      const { groupId, consumer, manualClientId, nonMemberRead } = history;
      if (consumer !== undefined && isMemberConnected(consumer.memberId)) return false;
      const latestReader = deliveries.find(history)?.recorders.get(groupId)?.reader;
      if (latestReader !== undefined && isConnected(latestReader, now)) return false;
      for (const clientId of new Set([
        consumer?.clientId,
        manualClientId,
        nonMemberRead?.clientId,
        committerId,
      ])) {
        if (clientId === undefined) continue;
        if (readers.list(history, clientId, groupId).some((reader) => isConnected(reader, now))) return false;
      }
    }
    return true;
  }
}

/** The offer of a hold expires. An age stays 0 while the message's timestamp is in the future. */
function dependsOnTime({ hold, partitions }: GroupProgress): boolean {
  return hold !== undefined || partitions.some(({ oldestAgeMs }) => oldestAgeMs === 0);
}

function isConnected({ connection }: Reader, now: number): boolean {
  return !connection.isClosed || connection.findCloseReason(undefined, now) === 'reconnect';
}

function addAge<Item extends Progress>(item: Item, elapsedMs: number): Item {
  if (item.oldestAgeMs === undefined) return item;
  return { ...item, oldestAgeMs: item.oldestAgeMs + elapsedMs };
}
