/**
 * What the buttons of lessons do: on the cluster with the explorer's own client, in the editor with its
 * commands.
 */

import type { ClusterService } from '../client/clusterService.ts';
import type { OwnCluster } from '../clusters/embedded/ownCluster.ts';
import type { Activities } from '../clusters/live/activities.ts';
import type { CommandId } from '../commands/table.ts';
import { removeGroup } from '../dashboard/example/example.ts';
import type { PracticePool } from '../dashboard/groups/practicePool.ts';
import type { SessionConnection } from '../dashboard/viewSession.ts';
import { learnGroup, learnTopic, type Order, type Target, type Tools } from './lesson.ts';
import { messageOf, ordersWithKeys } from './orders.ts';

export interface ToolDependencies {
  /** Of the embedded cluster; undefined while it does not run, or while another one is worked with. */
  connection(): LessonConnection | undefined;
  own(): OwnCluster | undefined;
  startCluster(): Promise<unknown>;
  readonly practice: PracticePool;
  readonly activities: Activities;
  every(milliseconds: number, tick: () => void): () => void;
  show(target: Target): Promise<unknown>;
  runCommand(command: CommandId | 'workbench.action.openSettings', argument?: unknown): Promise<unknown>;
  topicsChanged(): Promise<unknown>;
}

export interface LessonConnection extends Pick<SessionConnection, 'startPracticeConsumer'> {
  readonly service: Pick<
    ClusterService,
    'profile' | 'metadata' | 'createTopic' | 'deleteTopics' | 'produce' | 'describeGroup' | 'read' | 'offsets'
  > & { readonly admin: Pick<ClusterService['admin'], 'removeMembers' | 'deleteGroups'> };
}

const shape = { partitions: 3, replicationFactor: 3 };
const activityId = 'learn';
const usualRate = 50;
/** Messages a second, and milliseconds between two sends. */
const trafficRate = 30;
const sendEvery = 200;

export class LessonTools implements Tools {
  readonly #to: ToolDependencies;
  #endTraffic: (() => void) | undefined;
  #sending: Promise<unknown> | undefined;

  constructor(dependencies: ToolDependencies) {
    this.#to = dependencies;
  }

  get hasTraffic(): boolean {
    return this.#endTraffic !== undefined;
  }

  /** The embedded one, and works with it. */
  async startCluster(): Promise<unknown> {
    return await this.#to.startCluster();
  }

  /** Anew where it is there with too few partitions. */
  async createTopic(): Promise<void> {
    const { service } = this.#connection;
    const { topics, brokers } = await service.metadata();
    if (topics.some(({ name }) => name === learnTopic)) await service.deleteTopics([learnTopic]);
    const replicationFactor = Math.min(shape.replicationFactor, brokers.length);
    await service.createTopic({ ...shape, name: learnTopic, replicationFactor });
    await this.#to.topicsChanged();
  }

  async publish(orders: readonly Order[]): Promise<void> {
    await this.#connection.service.produce(orders.map((order) => messageOf(order, Date.now())));
    await this.#to.topicsChanged();
  }

  letArrive(): void {
    if (this.#endTraffic !== undefined) return;
    this.#endTraffic = this.#to.every(sendEvery, () => void this.#send());
    const activity = { kind: 'example', messagesPerSecond: trafficRate } as const;
    this.#to.activities.begin(activityId, activity, () => void this.stopTraffic());
  }

  /** What is under way still arrives. */
  async stopTraffic(): Promise<void> {
    this.#endTraffic?.();
    this.#endTraffic = undefined;
    this.#to.activities.end(activityId);
    await this.#sending;
  }

  async practise(count: number, messagesPerSecond = usualRate): Promise<void> {
    const { service, startPracticeConsumer } = this.#connection;
    const starter = { profile: service.profile, start: startPracticeConsumer };
    await this.#to.practice.set(starter, { group: learnGroup, topic: learnTopic }, count);
    this.#to.practice.setRate(null, messagesPerSecond);
  }

  async killConsumer(name: string): Promise<void> {
    await this.#to.practice.kill(name);
  }

  async changeNode(type: 'killNode' | 'startNode', nodeId: number): Promise<void> {
    await this.#to.own()?.changeNode({ type, nodeId });
  }

  show(target: Target): Promise<unknown> {
    return this.#to.show(target);
  }

  runCommand(command: CommandId | 'workbench.action.openSettings', argument?: unknown): Promise<unknown> {
    return this.#to.runCommand(command, argument);
  }

  /** The topics that lessons have made, and the group. @throws {KafkaError} */
  async remove(topics: readonly string[]): Promise<void> {
    await this.stopTraffic();
    if (this.#to.practice.view.group === learnGroup) await this.#to.practice.closeAll();
    const { service } = this.#connection;
    await removeGroup(service, learnGroup);
    const there = (await service.metadata()).topics.map(({ name }) => name);
    const own = topics.filter((name) => there.includes(name));
    if (own.length > 0) await service.deleteTopics(own);
    await this.#to.topicsChanged();
  }

  get #connection(): LessonConnection {
    const connection = this.#to.connection();
    if (connection === undefined) throw new Error('The embedded cluster does not run.');
    return connection;
  }

  /**
   * A send that takes longer than the interval is not overtaken: while no leader answers nothing is heaped
   * up.
   */
  async #send(): Promise<void> {
    if (this.#sending !== undefined) return;
    const service = this.#to.connection()?.service;
    if (service === undefined) return void this.stopTraffic();
    const keys = Array.from(
      { length: (trafficRate * sendEvery) / 1_000 },
      () => `order-${Math.floor(Math.random() * 10_000)}`,
    );
    this.#sending = service
      .produce(ordersWithKeys(keys).map((order) => messageOf(order, Date.now())))
      .catch(() => undefined)
      .finally(() => {
        this.#sending = undefined;
      });
    await this.#sending;
  }
}
