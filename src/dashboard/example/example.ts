/**
 * A first look at Kafka: orders arrive in a topic of their own, and a practice consumer is too slow for them.
 * It runs on the embedded cluster only, and removes nothing but what it has made. It knows no VS Code.
 */
import { Emitter } from '../../base/emitter.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { PublishSchedule } from '../../client/produce/publishSchedule.ts';
import type { Activities } from '../../clusters/live/activities.ts';
import { planProducerText } from '../../kafkaFile/producerText.ts';
import type { Templates } from '../../run/templates.ts';
import { exampleGroup, type PracticePool } from '../groups/practicePool.ts';
import type { WorkspaceState } from '../messages/savedFilters.ts';
import { publish } from '../publish/publishing.ts';
import type { SessionConnection } from '../viewSession.ts';
import type { ExampleView } from './exampleProtocol.ts';
import {
  consumedPerSecond,
  createOrderDraft,
  findUnusedTopicName,
  ordersPerSecond,
  sendIntervalMs,
} from './orders.ts';

export interface ExampleConnection extends Pick<SessionConnection, 'startPracticeConsumer'> {
  readonly service: Pick<
    ClusterService,
    'profile' | 'metadata' | 'createTopic' | 'deleteTopics' | 'produce' | 'describeGroup'
  > & { readonly admin: Pick<ClusterService['admin'], 'removeMembers' | 'deleteGroups'> };
}

export interface ExampleDependencies {
  /** `own` is undefined while the embedded cluster does not run, or while another one is worked with. */
  readonly clusters: { readonly own: unknown; readonly current: ExampleConnection | undefined };
  readonly practice: PracticePool;
  readonly activities: Activities;
  /** Remembers which topic is the example's, as long as its cluster may be kept. */
  readonly workspaceState: WorkspaceState;
  readonly templates: Pick<Templates, 'load'>;
  every(intervalMs: number, tick: () => void): () => void;
  topicsChanged(): Promise<unknown>;
}

const topicKey = 'eddy.example.topic';
const activityId = 'example';
const topicDefaults = { partitions: 3, replicationFactor: 3 };

interface Traffic {
  readonly connection: ExampleConnection;
  readonly topic: string;
  /** undefined once it has ended. */
  schedule: PublishSchedule | undefined;
}

export class Example {
  readonly #deps: ExampleDependencies;
  readonly #changeEmitter = new Emitter();
  readonly onDidChange = this.#changeEmitter.event;
  #traffic: Traffic | undefined;
  #starting: Promise<ExampleView | null> | undefined;
  #sending: Promise<unknown> = Promise.resolve();

  constructor(dependencies: ExampleDependencies) {
    this.#deps = dependencies;
  }

  /** null when nothing of it has run on the cluster that is worked with. */
  get view(): ExampleView | null {
    if (this.#traffic === undefined || this.#traffic.connection !== this.#connection) return null;
    const { topic, schedule } = this.#traffic;
    return {
      topic,
      group: exampleGroup,
      messagesPerSecond: ordersPerSecond,
      isRunning: schedule !== undefined,
    };
  }

  get #connection(): ExampleConnection | undefined {
    const { own, current } = this.#deps.clusters;
    return own === undefined ? undefined : current;
  }

  /**
   * Lets orders arrive and one consumer read them; the topic is made unless it is there. null without the
   * embedded cluster.
   * @throws {KafkaError}
   */
  start(): Promise<ExampleView | null> {
    this.#starting ??= this.#start().finally(() => {
      this.#starting = undefined;
    });
    return this.#starting;
  }

  /** No more orders arrive; those that have are read on. */
  stop(): void {
    const schedule = this.#traffic?.schedule;
    schedule?.stop();
    this.#handleScheduleEnd(schedule);
  }

  /** Topic, group and traffic. @returns false when there was nothing. @throws {KafkaError} */
  async remove(): Promise<boolean> {
    await this.#starting?.catch(() => undefined);
    this.stop();
    const connection = this.#connection;
    if (connection === undefined) return false;
    // An order that is still on its way would create the topic again.
    await this.#sending;
    if (this.#deps.practice.view.group === exampleGroup) await this.#deps.practice.closeAll();
    const hadGroup = await removeGroup(connection.service, exampleGroup);
    const topic = await this.#findTopic(connection.service);
    if (topic !== undefined) await connection.service.deleteTopics([topic]);
    await this.#deps.workspaceState.update(topicKey, undefined);
    this.#traffic = undefined;
    this.#fireChange();
    await this.#deps.topicsChanged();
    return hadGroup || topic !== undefined;
  }

  async #start(): Promise<ExampleView | null> {
    const connection = this.#connection;
    if (connection === undefined || this.view?.isRunning === true) return this.view;
    const { service } = connection;
    const topic = (await this.#findTopic(service)) ?? (await this.#createTopic(service));
    const functions = await this.#deps.templates.load();
    const draft = createOrderDraft(topic);
    const planned = planProducerText(draft, functions);
    if ('problems' in planned) throw new Error(planned.problems[0]?.problem.template);
    const schedule = new PublishSchedule({
      intervalMs: sendIntervalMs,
      send: async () => {
        if (this.#connection !== connection) return undefined;
        const sending = publish(service, {
          id: 'example',
          draft,
          plan: planned.plan,
          functions,
          partitions: topicDefaults.partitions,
          // It is stopped between two sends.
          signal: new AbortController().signal,
          now: Date.now,
          seed: () => Math.floor(Math.random() * 2 ** 31),
          problemText: ({ template }) => template,
          onProgress: () => undefined,
        });
        this.#sending = sending;
        const result = await sending;
        return 'send' in result ? result.send : undefined;
      },
      ended: () => this.#handleScheduleEnd(schedule),
      every: this.#deps.every,
    });
    this.#traffic = { connection, topic, schedule };
    schedule.start();
    const activity = { kind: 'example', messagesPerSecond: ordersPerSecond } as const;
    this.#deps.activities.begin(activityId, activity, () => this.stop());
    await this.#startConsumer(connection, topic);
    this.#fireChange();
    await this.#deps.topicsChanged();
    return this.view;
  }

  /** Those that somebody has added stay. */
  async #startConsumer({ service, startPracticeConsumer }: ExampleConnection, topic: string): Promise<void> {
    const { practice } = this.#deps;
    const { group, consumers } = practice.view;
    if (group === exampleGroup && consumers.length > 0) return;
    const starter = { profile: service.profile, start: startPracticeConsumer };
    await practice.set(starter, { group: exampleGroup, topic }, 1);
    for (const { name } of practice.view.consumers) practice.setRate(name, consumedPerSecond);
  }

  async #createTopic(service: ExampleConnection['service']): Promise<string> {
    const { topics, brokers } = await service.metadata();
    const name = findUnusedTopicName(topics.map((topic) => topic.name));
    const replicationFactor = Math.min(topicDefaults.replicationFactor, brokers.length);
    await service.createTopic({ ...topicDefaults, name, replicationFactor });
    const created = (await service.metadata()).topics.find((topic) => topic.name === name);
    await this.#deps.workspaceState.update(topicKey, created?.id);
    return name;
  }

  /** By its id: somebody may have made another topic of this name since. */
  async #findTopic(service: ExampleConnection['service']): Promise<string | undefined> {
    const id = this.#deps.workspaceState.get(topicKey);
    if (id === undefined) return undefined;
    return (await service.metadata()).topics.find((topic) => topic.id === id)?.name;
  }

  #handleScheduleEnd(schedule: PublishSchedule | undefined): void {
    // The last send of one that was stopped may outlast the beginning of the next.
    if (schedule === undefined || this.#traffic?.schedule !== schedule) return;
    this.#traffic.schedule = undefined;
    this.#deps.activities.end(activityId);
    this.#fireChange();
  }

  #fireChange(): void {
    this.#changeEmitter.fire();
  }
}

/** Also when a consumer in it was killed and its session has not ended yet. */
export async function removeGroup(service: ExampleConnection['service'], group: string): Promise<boolean> {
  const { members } = await service.describeGroup(group);
  if (members.length > 0) await service.admin.removeMembers(group, members);
  const error = (await service.admin.deleteGroups([group])).get(group);
  if (error !== undefined && error.name !== 'GROUP_ID_NOT_FOUND') throw error;
  return error === undefined;
}
