/**
 * Snapshots of a three-broker cluster for testing lesson checks. Each test overrides only the fields that it
 * needs.
 */
import type { GroupDetail } from '../../../../src/client/model.ts';
import type { ClusterEvent, NodeState } from '../../../../src/cluster/server/control.ts';
import { defaultConvention } from '../../../../src/formats/naming/convention.ts';
import {
  type Lesson,
  type LessonSnapshot,
  learnGroup,
  learnTopic,
  type StepHistory,
  type WrittenMessage,
} from '../../../../src/views/learn/lesson.ts';
import type { LessonNameRules } from '../../../../src/views/learn/lessons/names.ts';
import { withProgress } from '../dashboard/withProgress.ts';

export interface SnapshotOptions {
  readonly seconds?: number;
  /** The leader of each partition. An empty list means that the topic does not exist. */
  readonly leaders?: readonly number[];
  readonly isr?: readonly number[];
  readonly ends?: readonly number[];
  readonly committed?: readonly number[];
  /** The waiting messages of each partition. Eddy can count them before the first commit. */
  readonly waiting?: number;
  /** The partitions of each member, by name. */
  readonly members?: Readonly<Record<string, readonly number[]>>;
  readonly state?: string;
  readonly coordinator?: number;
  readonly controller?: number;
  readonly withoutMajority?: boolean;
  readonly nodes?: readonly NodeState[];
  readonly consumers?: LessonSnapshot['consumers'];
  readonly consumerRates?: readonly number[];
  readonly written?: readonly (Omit<WrittenMessage, 'value' | 'headers'> & Partial<WrittenMessage>)[];
  readonly shown?: LessonSnapshot['shown'];
  readonly ownTopics?: readonly string[];
  readonly otherTopics?: readonly string[];
}

/** Rules that accept every name. */
export const lenientRules: LessonNameRules = {
  check: () => null,
  validateCreation: () => undefined,
  getConvention: () => defaultConvention,
};

const brokers = [1, 2, 3];

export function createSnapshot(options: SnapshotOptions): LessonSnapshot {
  const { seconds = 0, nodes = ['running', 'running', 'running'], leaders = brokers } = options;
  const { isr = brokers, ends = leaders.map(() => 0), controller = 1, otherTopics = [] } = options;
  const partitions = leaders.map((leader, partition) => ({
    partition,
    leader,
    leaderEpoch: 0,
    replicas: brokers,
    isr,
    offlineReplicas: [],
    error: undefined,
  }));
  const lessonTopics =
    leaders.length === 0 ? [] : [{ name: learnTopic, id: 'a', internal: false, partitions }];
  const others = otherTopics.map((name) => ({ name, id: name, internal: false, partitions: [] }));
  return {
    at: seconds * 1_000,
    reading: {
      at: seconds * 1_000,
      withoutMajority: options.withoutMajority ?? false,
      cluster: {
        clusterId: 'c',
        controllerId: controller,
        completeness: 'complete',
        brokers: brokers.map((id) => ({ id, host: '127.0.0.1', port: id, rack: undefined })),
        topics: [...lessonTopics, ...others],
      },
      offsets: ends.map((high, partition) => ({ topic: learnTopic, partition, low: 0, high })),
      groups: options.members === undefined ? [] : [createGroup(options, ends)],
    },
    nodes: nodes.map((state, index) => ({ nodeId: index + 1, port: index + 1, state })),
    consumers: options.consumers ?? [],
    consumerRates: options.consumerRates ?? [],
    ownTopics: options.ownTopics ?? [],
    clients: [],
    written: (options.written ?? []).map((message) => ({ value: '', headers: '', ...message })),
    shown: options.shown ?? {},
  };
}

function createGroup(
  { members = {}, committed, waiting, state, coordinator }: SnapshotOptions,
  ends: readonly number[],
): GroupDetail {
  const group: GroupDetail = {
    groupId: learnGroup,
    state: state ?? (Object.keys(members).length === 0 ? 'Empty' : 'Stable'),
    protocolType: 'consumer',
    protocol: 'range',
    coordinator: coordinator ?? 1,
    members: Object.entries(members).map(([clientId, partitions]) => ({
      memberId: clientId,
      clientId,
      host: '/127.0.0.1',
      assignment: [{ topic: learnTopic, partitions }],
    })),
    partitions: ends.map((end, partition) => ({
      topic: learnTopic,
      partition,
      start: 0,
      end,
      committed: committed?.[partition],
      lag: committed === undefined ? undefined : end - (committed[partition] ?? 0),
      removed: 0,
      memberId: undefined,
    })),
  };
  return withProgress(group, waiting === undefined ? {} : { waiting });
}

/** Returns the history of a step. The first state is the one in which the step opened. */
export function createHistory(
  states: readonly SnapshotOptions[],
  events: readonly ClusterEvent[] = [],
): StepHistory {
  const snapshots = states.map(createSnapshot);
  const [before = createSnapshot({})] = snapshots;
  return { start: before, before, now: snapshots.at(-1) ?? before, snapshots, events };
}

export function runCheck(lesson: Lesson, step: number, history: StepHistory): string {
  const check = lesson.steps[step - 1]?.check(history);
  if (check === undefined) throw new RangeError(`${lesson.id} has no step ${step}`);
  return check.kind === 'waiting'
    ? `waiting: ${check.missing ?? check.meter?.text ?? ''}`
    : `${check.kind}: ${check.text}`;
}
