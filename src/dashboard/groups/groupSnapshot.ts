/**
 * One group on one topic as the panel shows it, out of what the cluster answered and what was sampled before.
 * Pure: rows keep the order of partition numbers and of names, so that a rebalance moves nothing but links.
 */
import { usualSessionTimeout } from '../../client/consume/groupReader.ts';
import { isPracticeName } from '../../client/consume/practiceConsumer.ts';
import { removedOf } from '../../client/groups/lag.ts';
import { isRemovable, shortClientId } from '../../client/groups/members.ts';
import type { GroupDetail, GroupMember, TopicInfo } from '../../client/model.ts';
import type { ConsumerRow, GroupEvent, GroupSnapshot, PartitionRow } from '../panelProtocol.ts';
import { kindOfMember, subtopologyRows } from './groupKindRows.ts';
import { behind, type LagHistory, lagIn, progressIn, type Sample, totalIn } from './lagHistory.ts';
import { type PartitionRates, partitionRates, pointsAfter, sumRates, trendOf } from './rates.ts';
import { readingOf } from './reading.ts';

export interface SnapshotInput {
  readonly detail: GroupDetail;
  readonly topic: TopicInfo;
  /** All of the cluster. */
  readonly topics?: readonly TopicInfo[];
  readonly history: LagHistory;
  readonly events: readonly GroupEvent[];
  readonly generation: number | null;
  readonly rebalancingSince: number | null;
  /** This window's practice consumers in this group by client id, killed ones too. */
  readonly practice: ReadonlyMap<string, PracticeFacts>;
  /** `offsets.retention.minutes` of its coordinator, where that may be read. */
  readonly retentionMinutes?: number | undefined;
  /**
   * Milliseconds after which a practice consumer is missed that was killed; of groups of the new protocol the
   * cluster says it.
   */
  readonly sessionTimeout?: number | undefined;
  /** Points after this moment are sent; −Infinity for all. */
  readonly since: number;
}

export interface PracticeFacts {
  readonly messagesPerSecond: number;
  readonly killed: boolean;
}

/** The offsets in a group's description as one sample, indexed by partition number. */
export function sampleOf(
  detail: GroupDetail,
  topic: TopicInfo,
  ends: ReadonlyMap<number, number>,
  at: number,
): Sample {
  const byPartition = new Map(
    detail.partitions.filter((one) => one.topic === topic.name).map((one) => [one.partition, one]),
  );
  const numbers = partitionNumbers(topic);
  const isShare = detail.type === 'share';
  return {
    at,
    starts: numbers.map((partition) => byPartition.get(partition)?.start),
    ends: numbers.map((partition) => byPartition.get(partition)?.end ?? ends.get(partition)),
    committed: numbers.map((partition) => {
      const one = byPartition.get(partition);
      return isShare ? one?.startOffset : one?.committed;
    }),
    ...(isShare ? { lags: numbers.map((partition) => byPartition.get(partition)?.lag) } : {}),
  };
}

export function snapshotOf(input: SnapshotInput): GroupSnapshot {
  const { detail, topic, history, practice, since } = input;
  const samples = history.samples;
  const now = samples.at(-1) ?? { at: 0, starts: [], ends: [], committed: [] };
  const names = memberNames(detail.members);
  const numbers = partitionNumbers(topic);
  const rates = numbers.map((partition) => partitionRates(samples, partition));
  const owners = ownersOf(detail.members, topic.name, names);
  const partitions = numbers.map((partition, index) =>
    partitionRow(input, partition, rates[index] ?? noRates, owners.get(partition)),
  );
  const consumers = consumerRows(detail, topic.name, names, rates, practice);
  const lag = totalIn(now);
  const topology = subtopologyRows(detail, input.topics ?? [topic]);
  const missing = topology.flatMap((part) => part.missing);
  return {
    group: detail.groupId,
    topic: topic.name,
    kind: detail.type ?? 'classic',
    topics: topicsOf(detail),
    state: detail.state,
    coordinator: detail.coordinator,
    retentionMinutes: input.retentionMinutes ?? null,
    assignor: detail.protocol,
    generation: input.generation,
    epoch: detail.epoch ?? null,
    canRemove: detail.members.some((member) => isRemovable(detail, member)),
    topology,
    rebalancingSince: input.rebalancingSince,
    at: now.at,
    partitions,
    consumers,
    lag: lag ?? null,
    trend: trendOf(sumRates(rates), lag),
    reading:
      missing.length > 0
        ? { kind: 'missingTopics', topics: missing }
        : readingOf({
            state: detail.state,
            members: detail.members.length,
            sessionTimeout: input.sessionTimeout ?? usualSessionTimeout,
            killed: consumers.find((one) => one.killed && one.partitions.length > 0)?.name,
            idleConsumers: consumers.filter((one) => one.partitions.length + one.elsewhere === 0).length,
            partitions: numbers.map((partition, index) => ({
              partition,
              ...progressIn(now, partition),
              lag: lagIn(now, partition),
              consumer: owners.get(partition),
              ...(rates[index] ?? noRates),
            })),
          }),
    reset: since === Number.NEGATIVE_INFINITY,
    points: pointsAfter(samples, since),
    events: input.events,
  };
}

/**
 * Topics the group has an assignment or a commit on, in order of name; behind what an application of Kafka
 * Streams begins with.
 */
export function topicsOf(detail: GroupDetail): readonly string[] {
  const assigned = detail.members.flatMap((member) => member.assignment.map((one) => one.topic));
  const sources = detail.topology?.flatMap((part) => part.sourceTopics) ?? [];
  const others = [...assigned, ...detail.partitions.map((one) => one.topic)];
  return [...new Set([...sources.toSorted(), ...others.sort()])];
}

/**
 * What to call each member, by member id: its client id, with a number where several share one. Numbers
 * follow the member ids, so a member keeps its number while the others stay.
 */
export function memberNames(members: readonly GroupMember[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const inOrder = [...members].sort((one, other) => (one.memberId < other.memberId ? -1 : 1));
  for (const member of inOrder) {
    const name = nameOf(member);
    const same = inOrder.filter((other) => nameOf(other) === name);
    names.set(member.memberId, same.length === 1 ? name : `${name} #${same.indexOf(member) + 1}`);
  }
  return names;
}

function nameOf({ clientId, memberId }: GroupMember): string {
  return clientId === '' ? memberId : shortClientId(clientId);
}

/** Who came and who went between two polls. */
export function membershipEvents(
  before: readonly GroupMember[],
  after: readonly GroupMember[],
  at: number,
): readonly GroupEvent[] {
  const gone = before.filter((member) => !after.some((other) => other.memberId === member.memberId));
  const come = after.filter((member) => !before.some((other) => other.memberId === member.memberId));
  const events: GroupEvent[] = [];
  if (come.length > 0) {
    events.push({ at, kind: 'joined', names: come.map((member) => shortClientId(member.clientId)).sort() });
  }
  if (gone.length > 0) {
    events.push({ at, kind: 'left', names: gone.map((member) => shortClientId(member.clientId)).sort() });
  }
  return events;
}

const noRates: PartitionRates = { arriving: undefined, handled: undefined, watched: 0 };

function partitionNumbers(topic: TopicInfo): readonly number[] {
  return topic.partitions.map((partition) => partition.partition).sort((one, other) => one - other);
}

function ownersOf(
  members: readonly GroupMember[],
  topic: string,
  names: ReadonlyMap<string, string>,
): ReadonlyMap<number, string> {
  const owners = new Map<number, string>();
  for (const member of members) {
    for (const partition of partitionsOf(member, topic)) {
      const name = names.get(member.memberId) ?? member.clientId;
      const other = owners.get(partition);
      owners.set(partition, other === undefined ? name : `${other}, ${name}`);
    }
  }
  return owners;
}

function partitionsOf(member: GroupMember, topic: string): readonly number[] {
  return member.assignment
    .filter((entry) => entry.topic === topic)
    .flatMap((entry) => entry.partitions)
    .sort((a, b) => a - b);
}

function partitionRow(
  { detail, topic, history: { samples } }: SnapshotInput,
  partition: number,
  rates: PartitionRates,
  consumer: string | undefined,
): PartitionRow {
  const now = samples.at(-1);
  const lag = now === undefined ? undefined : lagIn(now, partition);
  const position = now?.committed[partition] ?? null;
  const isShare = detail.type === 'share';
  return {
    partition,
    leader: topic.partitions.find((one) => one.partition === partition)?.leader ?? -1,
    end: now?.ends[partition] ?? null,
    committed: isShare ? null : position,
    startOffset: isShare ? position : null,
    lag: lag ?? null,
    removed: now === undefined ? 0 : removedOf(progressIn(now, partition)),
    behind: behind(samples, partition) ?? null,
    trend: trendOf(rates, lag),
    consumer: consumer ?? null,
  };
}

function consumerRows(
  { members, type }: GroupDetail,
  topic: string,
  names: ReadonlyMap<string, string>,
  rates: readonly PartitionRates[],
  practice: ReadonlyMap<string, PracticeFacts>,
): readonly ConsumerRow[] {
  // Who of a share group's consumers has done what, nobody tells.
  const isShare = type === 'share';
  const rows = members.map((member): ConsumerRow => {
    const partitions = partitionsOf(member, topic);
    const handled = sumRates(partitions.map((partition) => rates[partition] ?? noRates)).handled;
    return {
      name: names.get(member.memberId) ?? member.clientId,
      practice: isPracticeName(member.clientId),
      host: member.host.replace(/^\//, ''),
      partitions,
      ...kindOfMember(member, topic),
      perSecond: partitions.length === 0 ? 0 : isShare ? null : (handled ?? null),
      elsewhere: member.assignment.reduce((sum, one) => sum + one.partitions.length, 0) - partitions.length,
      messagesPerSecond: practice.get(member.clientId)?.messagesPerSecond ?? null,
      killed: practice.get(member.clientId)?.killed ?? false,
    };
  });
  return rows.sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
}
