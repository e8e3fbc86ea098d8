/**
 * Manages the practice consumers, which the user starts from the dashboard to see how a group behaves. There
 * are at most five, all in one group on one topic. They are real Kafka clients. The pool only starts, names
 * and stops them.
 */

import { Emitter } from '../../../base/async/emitter.ts';
import { TaskQueue } from '../../../base/async/taskQueue.ts';
import { practiceClientId } from '../../../base/kafka/practiceClientId.ts';
import type {
  PracticeConsumer,
  ProcessedRange,
  StartPracticeConsumer,
} from '../../../client/consume/practiceConsumer.ts';
import type { ClusterProfile } from '../../../client/model.ts';
import type { Activities } from '../../../services/clusters/live/activities.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { PracticeProtocol, PracticeRow, PracticeStatus, WatchTarget } from '../dashboardProtocol.ts';
import { maxPracticeConsumers } from './groupsRequests.ts';
import type { PracticeConsumerInfo } from './groupTopicSnapshot.ts';

export interface PracticeStarter {
  readonly profile: ClusterProfile;
  readonly start: StartPracticeConsumer;
}

export interface ConsumerProgress {
  readonly name: string;
  readonly isKilled: boolean;
  readonly read: readonly ProcessedRange[];
}

const defaultRate = 50;
const activityId = 'practice';

export class PracticePool {
  readonly #activities: Activities;
  readonly #live: Pick<LiveCluster, 'snapshot'>;
  readonly #changeEmitter = new Emitter();
  /** Fires when `view` changes, not for every record. */
  readonly onDidChange = this.#changeEmitter.event;
  /** The cluster that the consumers run on. */
  #profile: ClusterProfile | undefined;
  #watchTarget: WatchTarget = { group: '', topic: '' };
  #protocol: PracticeProtocol = 'classic';
  #running: PracticeConsumer[] = [];
  #killed: PracticeConsumer[] = [];
  /**
   * The member IDs of all consumers that this pool ever started. IDs are never removed, because cached
   * metadata may still list a consumer that has left the group.
   */
  readonly #memberIds = new Set<string>();
  #userRate = defaultRate;
  /** The example and the lessons have their own rates, which must not affect other groups. */
  readonly #groupRates = new Map<string, number>();
  #lastStatusJson = '';
  readonly #queue = new TaskQueue();

  constructor(activities: Activities, live: Pick<LiveCluster, 'snapshot'>) {
    this.#activities = activities;
    this.#live = live;
  }

  get view(): PracticeStatus {
    return { ...this.#watchTarget, protocol: this.#protocol, consumers: this.#running.map(toPracticeRow) };
  }

  /**
   * Returns a group's practice consumers by client ID. Killed ones are included until `forgetKilled` removes
   * them.
   */
  getConsumerInfo(group: string): ReadonlyMap<string, PracticeConsumerInfo> {
    const infos = new Map<string, PracticeConsumerInfo>();
    const all = group === this.#watchTarget.group ? [...this.#killed, ...this.#running] : [];
    for (const consumer of all) {
      infos.set(consumer.options.clientId, {
        messagesPerSecond: consumer.state.messagesPerSecond,
        killed: this.#killed.includes(consumer),
      });
    }
    return infos;
  }

  /**
   * Returns a group's practice consumers, including killed ones, with the offset ranges that each has read.
   */
  listConsumers(group: string): readonly ConsumerProgress[] {
    if (group !== this.#watchTarget.group) return [];
    return [...this.#killed, ...this.#running].map((consumer) => ({
      name: consumer.options.clientId,
      isKilled: this.#killed.includes(consumer),
      read: consumer.state.ranges,
    }));
  }

  /**
   * Starts or stops consumers until `count` are running. If the cluster, group, topic or protocol differs,
   * the previous consumers are stopped first. Calls run in order, so the last one wins.
   */
  set(
    starter: PracticeStarter,
    watch: WatchTarget,
    count: number,
    protocol: PracticeProtocol = 'classic',
  ): Promise<void> {
    return this.#queue.run(() => this.#set(starter, watch, count, protocol));
  }

  async #set(
    starter: PracticeStarter,
    watch: WatchTarget,
    count: number,
    protocol: PracticeProtocol,
  ): Promise<void> {
    await this.switchCluster(starter.profile);
    const isSame = watch.group === this.#watchTarget.group && watch.topic === this.#watchTarget.topic;
    if (!isSame || protocol !== this.#protocol) {
      await this.closeAll();
      this.#watchTarget = watch;
      this.#protocol = protocol;
    }
    const targetCount = Math.max(0, Math.min(count, maxPracticeConsumers));
    const surplus = this.#running.splice(targetCount);
    while (this.#running.length < targetCount) {
      this.#running.push(this.#start(starter));
    }
    this.#fireIfChanged();
    await Promise.all(surplus.map((consumer) => consumer.close()));
  }

  /** Sets the rate of one consumer. If `name` is null, sets it for all current and future consumers. */
  setRate(name: string | null, messagesPerSecond: number): void {
    const { group } = this.#watchTarget;
    if (name === null && this.#groupRates.has(group)) this.#groupRates.set(group, messagesPerSecond);
    else if (name === null) this.#userRate = messagesPerSecond;
    for (const consumer of this.#running) {
      if (name === null || consumer.options.clientId === name) {
        consumer.setMessagesPerSecond(messagesPerSecond);
      }
    }
    this.#fireIfChanged();
  }

  /** Sets the rate of one group's current and future consumers. */
  setGroupRate(group: string, messagesPerSecond = defaultRate): void {
    this.#groupRates.set(group, messagesPerSecond);
    if (group === this.#watchTarget.group) this.setRate(null, messagesPerSecond);
  }

  /**
   * Stops a consumer as if it had crashed: it does not leave the group. The user can then observe the session
   * timeout.
   */
  async kill(name: string): Promise<void> {
    const consumer = this.#running.find((candidate) => candidate.options.clientId === name);
    if (consumer === undefined) {
      return;
    }
    this.#running = this.#running.filter((candidate) => candidate !== consumer);
    this.#killed.push(consumer);
    this.#fireIfChanged();
    await consumer.kill();
  }

  /**
   * Returns the name of the running consumer with this member ID, or undefined if another window started it.
   */
  findName(memberId: string): string | undefined {
    return this.#running.find(({ state }) => state.memberId === memberId)?.options.clientId;
  }

  /** Frees the names of killed consumers that are no longer group members. */
  forgetKilled(clientIds: ReadonlySet<string>): void {
    this.#killed = this.#killed.filter((consumer) => clientIds.has(consumer.options.clientId));
  }

  /** Stops all consumers if they run on another cluster than the given one. */
  async switchCluster(profile: ClusterProfile | undefined): Promise<void> {
    if (profile === this.#profile) return;
    this.#profile = profile;
    await this.closeAll().catch(() => undefined); // Their cluster may be down, so leaving the group can fail.
  }

  /** Stops all consumers, which leave the group. */
  async closeAll(): Promise<void> {
    const running = this.#running;
    this.#running = [];
    this.#killed = [];
    this.#fireIfChanged();
    await Promise.all(running.map((consumer) => consumer.close()));
  }

  get #rate(): number {
    return this.#groupRates.get(this.#watchTarget.group) ?? this.#userRate;
  }

  #start(starter: PracticeStarter): PracticeConsumer {
    const consumer = starter.start({
      profile: starter.profile,
      groupId: this.#watchTarget.group,
      topics: [this.#watchTarget.topic],
      clientId: this.#nextUnusedName(),
      messagesPerSecond: this.#rate,
      protocol: this.#protocol,
    });
    consumer.onChange(({ memberId }) => {
      if (memberId !== undefined) this.#memberIds.add(memberId);
      this.#fireIfChanged();
    });
    return consumer;
  }

  #nextUnusedName(): string {
    const usedNames = new Set([
      ...[...this.#running, ...this.#killed].map((candidate) => candidate.options.clientId),
      ...this.#listForeignClientIds(),
    ]);
    let number = 1;
    while (usedNames.has(practiceClientId(number))) {
      number++;
    }
    return practiceClientId(number);
  }

  /** Returns the client IDs of the members that this pool did not start, such as those of other windows. */
  #listForeignClientIds(): readonly string[] {
    const group = this.#live.snapshot?.groups.find(({ groupId }) => groupId === this.#watchTarget.group);
    const others = group?.members.filter(({ memberId }) => !this.#memberIds.has(memberId)) ?? [];
    return others.map(({ clientId }) => clientId);
  }

  #updateActivity(): void {
    const consumers = this.#running.length;
    const activity = {
      kind: 'practice',
      ...this.#watchTarget,
      protocol: this.#protocol,
      consumers,
      messagesPerSecond: this.#rate,
    } as const;
    if (consumers === 0) this.#activities.remove(activityId);
    else this.#activities.add(activityId, activity, () => void this.closeAll());
  }

  #fireIfChanged(): void {
    const statusJson = JSON.stringify(this.view);
    if (statusJson !== this.#lastStatusJson) {
      this.#lastStatusJson = statusJson;
      this.#updateActivity();
      this.#changeEmitter.fire();
    }
  }
}

function toPracticeRow(consumer: PracticeConsumer): PracticeRow {
  const { state, options } = consumer;
  const topic = options.topics[0];
  return {
    name: options.clientId,
    phase: state.phase,
    partitions: state.assignment
      .filter((entry) => entry.topic === topic)
      .flatMap((entry) => entry.partitions),
    messagesPerSecond: state.messagesPerSecond,
    error: state.error === undefined ? null : { name: state.error.name, message: state.error.message },
  };
}
