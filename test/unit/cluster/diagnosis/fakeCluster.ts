/** A cluster state that tests of diagnosis rules edit directly, and a runner for one rule. */

import type { TopicPartition } from '../../../../src/base/kafka/topicPartition.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { type ClientFamily, getClientFamily } from '../../../../src/cluster/diagnosis/clientFamily.ts';
import {
  type ClusterState,
  formatPartition,
  type GroupState,
  type MemberState,
  type MessageCount,
  type PartitionRange,
  type ProgressSource,
  type SampledMessage,
  type TopicState,
  type TransactionState,
} from '../../../../src/cluster/diagnosis/clusterState.ts';
import { StallSampler } from '../../../../src/cluster/diagnosis/consumers/stalls.ts';
import type { ClientActivity, ObservedClient } from '../../../../src/cluster/diagnosis/events.ts';
import { ProgressModel } from '../../../../src/cluster/diagnosis/progress/progressModel.ts';
import type { Check, Explanation, Problem, Rule } from '../../../../src/cluster/diagnosis/rule.ts';

type WithoutTime<Activity> = Activity extends unknown ? Omit<Activity, 'at'> : never;

export class FakeCluster<Evidence> implements ClusterState, ProgressSource {
  reportsFetches = true;
  readonly progress: ProgressModel;
  readonly #sampler = new StallSampler();
  now = 1_700_000_000_000;
  groups: GroupState[] = [];
  topics: TopicState[] = [];
  openTransactions: TransactionState[] = [];
  /** Overrides the ranges that follow from the messages, by names such as `orders-0`. */
  readonly ranges = new Map<string, PartitionRange>();
  /** The log start offsets that are not 0, by names such as `orders-0`. */
  readonly starts = new Map<string, number>();
  readonly #messages = new Map<string, SampledMessage[]>();
  readonly #rule: Rule<Evidence>;
  readonly #check: Check<Evidence>;

  constructor(rule: Rule<Evidence>, progress = new ProgressModel()) {
    this.progress = progress;
    this.#rule = rule;
    this.#check = rule.createCheck();
  }

  createTopic(name: string, partitionCount = 1): void {
    this.topics.push({ name, id: `${name}-id`, partitionCount });
  }

  append(partition: TopicPartition, ...messages: readonly Partial<SampledMessage>[]): void {
    const log = this.#listMessages(partition);
    for (const message of messages) {
      const offset = (log.at(-1)?.offset ?? -1) + 1;
      log.push({ offset, timestamp: this.now, key: null, value: Buffer.from('{}'), headers: [], ...message });
    }
    this.#messages.set(formatPartition(partition), log);
  }

  countPartitions(topic: string): number {
    return this.topics.find(({ name }) => name === topic)?.partitionCount ?? 0;
  }

  getRange(partition: TopicPartition): PartitionRange | undefined {
    if (partition.partition >= this.countPartitions(partition.topic)) return undefined;
    const end = (this.#listMessages(partition).at(-1)?.offset ?? -1) + 1;
    const start = this.starts.get(formatPartition(partition)) ?? 0;
    return this.ranges.get(formatPartition(partition)) ?? { start, end, lastStable: end };
  }

  readMessages(partition: TopicPartition, from: number, maxCount: number): readonly SampledMessage[] {
    return this.#listMessages(partition)
      .filter(({ offset }) => offset >= from)
      .slice(0, maxCount);
  }

  countMessages(partition: TopicPartition, from: number): MessageCount {
    const { start = 0, lastStable = 0 } = this.getRange(partition) ?? {};
    const messages = this.#listMessages(partition).filter(
      ({ offset }) => offset >= Math.max(from, start) && offset < lastStable,
    );
    return { count: messages.length, first: messages[0], isApproximate: false };
  }

  observe(activity: WithoutTime<ClientActivity>): void {
    this.progress.observe({ ...activity, at: this.now });
    this.#check.observe?.({ ...activity, at: this.now });
  }

  /** Sends one heartbeat for each member. A member without any request counts as stopped. */
  sendHeartbeats(): void {
    const client = fakeClient('heartbeats', undefined, 1_000);
    for (const { groupId, members } of this.groups)
      for (const { memberId } of members) this.observe({ type: 'memberActive', client, groupId, memberId });
  }

  /** Evaluates the rule now and after each second, and returns the last problems with their explanations. */
  run(seconds = 0): readonly (Problem<Evidence> & Explanation)[] {
    let problems = this.#evaluate();
    for (let second = 0; second < seconds; second++) {
      this.now += 1_000;
      problems = this.#evaluate();
    }
    return problems.map((problem) => ({ ...problem, ...this.#rule.explain(problem, englishLocalizer) }));
  }

  #evaluate(): readonly Problem<Evidence>[] {
    return this.#check.evaluate(this, this.#sampler.addStalls(this, this.progress.update(this, this.groups)));
  }

  #listMessages(partition: TopicPartition): SampledMessage[] {
    return this.#messages.get(formatPartition(partition)) ?? [];
  }
}

export function fakeClient(
  clientId: string,
  family: ClientFamily = getClientFamily(clientId),
  connectionId = 1,
): ObservedClient {
  return { connectionId, clientId, family };
}

/** Returns a member that subscribes to the topics of its partitions. */
export function fakeMember(clientId: string, ...assignment: readonly TopicPartition[]): MemberState {
  const subscription = [...new Set(assignment.map(({ topic }) => topic))];
  return { memberId: `${clientId}-1`, clientId, family: getClientFamily(clientId), subscription, assignment };
}

export function fakeGroup(
  groupId: string,
  members: readonly MemberState[],
  offsets: GroupState['offsets'] = [],
): GroupState {
  return { groupId, kind: 'classic', state: members.length > 0 ? 'Stable' : 'Empty', members, offsets };
}
