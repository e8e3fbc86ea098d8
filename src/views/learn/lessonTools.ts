/**
 * Implements the actions of lesson buttons. Cluster operations use the explorer's Kafka client, and editor
 * operations use VS Code commands.
 */

import { retry } from '../../base/async/retry.ts';
import { isPracticeClientId } from '../../base/kafka/practiceClientId.ts';
import { monotonicNow } from '../../base/time/clock.ts';
import { requireDone } from '../../client/actionResult.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { toKafkaError } from '../../client/errors.ts';
import { deletePracticeGroup } from '../../client/groups/deleteGroup.ts';
import { evictMembers } from '../../client/groups/removeMembers.ts';
import { executeOffsetReset, planOffsetReset } from '../../client/groups/resetOffsets.ts';
import type { EmbeddedClusterControl } from '../../services/clusters/embedded/embeddedClusterControl.ts';
import type { Activities } from '../../services/clusters/live/activities.ts';
import type { CommandId } from '../commands/table.ts';
import type { PracticePool } from '../dashboard/groups/practicePool.ts';
import type { SessionConnection } from '../dashboard/viewSession.ts';
import {
  type DashboardTarget,
  type LessonOperations,
  learnGroup,
  learnTopic,
  type OrderEvent,
} from './lesson.ts';
import type { LessonTopics } from './lessonTopics.ts';
import { ordersWithKeys, publishOrders } from './orders.ts';
import type { WrittenMessages } from './writtenMessages.ts';

export interface LessonToolDependencies {
  /**
   * Returns the connection to the embedded cluster, or undefined if that is stopped or another cluster is
   * selected.
   */
  connection(): LessonConnection | undefined;
  embeddedCluster(): EmbeddedClusterControl | undefined;
  startCluster(): Promise<unknown>;
  readonly practice: PracticePool;
  readonly activities: Activities;
  every(intervalMs: number, tick: () => void): () => void;
  show(target: DashboardTarget): Promise<unknown>;
  runCommand(command: CommandId | 'workbench.action.openSettings', argument?: unknown): Promise<unknown>;
  topicsChanged(): Promise<unknown>;
}

export interface LessonConnection extends Pick<SessionConnection, 'startPracticeConsumer'> {
  readonly service: ClusterService;
}

const resetRetry = { timeoutMs: 10_000, delayMs: 200 };
const activityId = 'learn';
/** In messages per second. */
const trafficRate = 30;
const sendIntervalMs = 200;
/** A late send makes up for this much time. On a busy machine, one consumer would otherwise keep up. */
const maxCatchUpMs = 2_000;
const trafficKeys = { first: 1_000, count: 9_000 };

export class LessonTools implements LessonOperations {
  readonly #deps: LessonToolDependencies;
  readonly #written: WrittenMessages;
  readonly #topics: LessonTopics;
  #sentCount = 0;
  #lastSendMs = 0;
  #stopTrafficTimer: (() => void) | undefined;
  #sending: Promise<unknown> | undefined;

  constructor(dependencies: LessonToolDependencies, written: WrittenMessages, topics: LessonTopics) {
    this.#topics = topics;
    this.#written = written;
    this.#deps = dependencies;
  }

  get hasTraffic(): boolean {
    return this.#stopTrafficTimer !== undefined;
  }

  /** Starts the embedded cluster and selects it. */
  async startCluster(): Promise<unknown> {
    return await this.#deps.startCluster();
  }

  async createTopic(): Promise<void> {
    await this.#topics.create(this.#connection.service);
    await this.#deps.topicsChanged();
  }

  async promptForTopic(name: string): Promise<void> {
    // The command runs on the selected cluster. This connection exists only if that is the embedded one.
    const { service } = this.#connection;
    const created = await this.#deps.runCommand('eddy.topic.create', name);
    if (typeof created === 'string') await this.#topics.remember((await service.metadata()).topics, created);
  }

  async deleteOwnTopic(name: string): Promise<void> {
    const { service } = this.#connection;
    const own = this.#topics.filter((await service.metadata()).topics);
    await this.#topics.delete(
      service,
      own.filter((topic) => topic.name === name),
    );
    await this.#deps.topicsChanged();
  }

  async publish(orders: readonly OrderEvent[]): Promise<void> {
    await publishOrders(this.#connection.service, orders);
    this.#topics.addPublished(orders.length);
    await this.#deps.topicsChanged();
  }

  startTraffic(): void {
    if (this.#stopTrafficTimer !== undefined) return;
    this.#lastSendMs = monotonicNow();
    this.#stopTrafficTimer = this.#deps.every(sendIntervalMs, () => void this.#send());
    const activity = { kind: 'example', messagesPerSecond: trafficRate } as const;
    this.#deps.activities.add(activityId, activity, () => void this.stopTraffic());
  }

  /** Stops the background publishing and waits for the send that is in flight. */
  async stopTraffic(): Promise<void> {
    this.#stopTrafficTimer?.();
    this.#stopTrafficTimer = undefined;
    this.#deps.activities.remove(activityId);
    await this.#sending;
  }

  async setPracticeConsumers(count: number): Promise<void> {
    const { service, startPracticeConsumer } = this.#connection;
    const starter = { profile: service.profile, start: startPracticeConsumer };
    await this.#deps.practice.set(starter, { group: learnGroup, topic: learnTopic }, count);
  }

  /**
   * Removes the practice consumers and the lag that earlier lessons have left. The offsets remain while the
   * user's own application is in the group.
   * @throws {KafkaError}
   */
  async resetGroup(): Promise<void> {
    if (this.#deps.practice.view.group === learnGroup) await this.#deps.practice.closeAll();
    // The coordinator moves for a few seconds after a lesson has killed or started a broker.
    await retry(() => this.#resetMembersAndOffsets(), {
      ...resetRetry,
      signal: new AbortController().signal,
      isRetriable: (error) => toKafkaError(error).retriable,
    });
  }

  async #resetMembersAndOffsets(): Promise<void> {
    const { service } = this.#connection;
    const group = await service.describeGroup(learnGroup);
    const topic = (await service.metadata()).topics.find(({ name }) => name === learnTopic);
    if (topic === undefined || !group.members.every(({ clientId }) => isPracticeClientId(clientId))) return;
    // A killed consumer is a member until its session times out.
    await evictMembers(service, group, group.members);
    const plan = await planOffsetReset(service, group, { topic, target: { kind: 'latest' } });
    // A partition without a leader must not prevent the lesson from opening.
    requireDone(await executeOffsetReset(service, { ...plan, leaderless: [] }));
  }

  async killConsumer(name: string): Promise<void> {
    await this.#deps.practice.kill(name);
  }

  async changeNode(type: 'killNode' | 'startNode', nodeId: number): Promise<void> {
    await this.#deps.embeddedCluster()?.changeNode({ type, nodeId });
  }

  show(target: DashboardTarget): Promise<unknown> {
    return this.#deps.show(target);
  }

  runCommand(command: CommandId | 'workbench.action.openSettings', argument?: unknown): Promise<unknown> {
    return this.#deps.runCommand(command, argument);
  }

  /**
   * Deletes the topics and the group of the lessons, unless the user cancels.
   * @throws {KafkaError}
   */
  async remove(): Promise<void> {
    await this.stopTraffic();
    if (this.#deps.practice.view.group === learnGroup) await this.#deps.practice.closeAll();
    const { service } = this.#connection;
    if (!(await this.#topics.delete(service, this.#topics.filter((await service.metadata()).topics)))) return;
    // An application may use the same group ID.
    const { members, partitions } = await service.describeGroup(learnGroup);
    const isOwnGroup =
      members.every(({ clientId }) => isPracticeClientId(clientId)) &&
      partitions.every(({ topic }) => topic === learnTopic);
    if (isOwnGroup) await deletePracticeGroup(service, learnGroup);
    await this.#deps.topicsChanged();
  }

  get #connection(): LessonConnection {
    const connection = this.#deps.connection();
    if (connection === undefined) throw new Error('The embedded cluster is not running.');
    return connection;
  }

  /**
   * Skips the send if the previous one is still in flight, so that messages do not pile up while there is no
   * leader.
   */
  async #send(): Promise<void> {
    if (this.#sending !== undefined) return;
    const service = this.#deps.connection()?.service;
    if (service === undefined) return void this.stopTraffic();
    const nowMs = monotonicNow();
    const elapsedMs = Math.min(nowMs - this.#lastSendMs, maxCatchUpMs);
    this.#lastSendMs = nowMs;
    const keys = Array.from(
      { length: Math.round((trafficRate * elapsedMs) / 1_000) },
      () => `order-${trafficKeys.first + (this.#sentCount++ % trafficKeys.count)}`,
    );
    this.#written.ignoreOnce(keys);
    this.#sending = publishOrders(service, ordersWithKeys(keys))
      .then(() => this.#topics.addPublished(keys.length))
      .catch(() => undefined)
      .finally(() => {
        this.#sending = undefined;
      });
    await this.#sending;
  }
}
