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
import type { Memory } from '../messages/savedFilters.ts';
import { publish } from '../publish/publishing.ts';
import type { SessionConnection } from '../viewSession.ts';
import type { ExampleView } from './exampleProtocol.ts';
import { freeTopic, ordersFor, ordersPerSecond, readPerSecond, sendEvery } from './orders.ts';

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
  readonly memory: Memory;
  readonly templates: Pick<Templates, 'load'>;
  every(milliseconds: number, tick: () => void): () => void;
  topicsChanged(): Promise<unknown>;
}

const topicKey = 'eddy.example.topic';
const activityId = 'example';
const shape = { partitions: 3, replicationFactor: 3 };

interface Traffic {
  readonly connection: ExampleConnection;
  readonly topic: string;
  /** undefined once it has ended. */
  schedule: PublishSchedule | undefined;
}

export class Example {
  readonly #to: ExampleDependencies;
  readonly #changed = new Emitter();
  readonly onDidChange = this.#changed.event;
  #traffic: Traffic | undefined;
  #starting: Promise<ExampleView | null> | undefined;
  #sending: Promise<unknown> = Promise.resolve();

  constructor(dependencies: ExampleDependencies) {
    this.#to = dependencies;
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
    const { own, current } = this.#to.clusters;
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
    this.#ended(schedule);
  }

  /** Topic, group and traffic. @returns false when there was nothing. @throws {KafkaError} */
  async remove(): Promise<boolean> {
    await this.#starting?.catch(() => undefined);
    this.stop();
    const connection = this.#connection;
    if (connection === undefined) return false;
    // An order that is still on its way would create the topic again.
    await this.#sending;
    if (this.#to.practice.view.group === exampleGroup) await this.#to.practice.closeAll();
    const hadGroup = await removeGroup(connection.service, exampleGroup);
    const topic = await this.#findTopic(connection.service);
    if (topic !== undefined) await connection.service.deleteTopics([topic]);
    await this.#to.memory.update(topicKey, undefined);
    this.#traffic = undefined;
    this.#tell();
    await this.#to.topicsChanged();
    return hadGroup || topic !== undefined;
  }

  async #start(): Promise<ExampleView | null> {
    const connection = this.#connection;
    if (connection === undefined || this.view?.isRunning === true) return this.view;
    const { service } = connection;
    const topic = (await this.#findTopic(service)) ?? (await this.#createTopic(service));
    const functions = await this.#to.templates.load();
    const draft = ordersFor(topic);
    const planned = planProducerText(draft, functions);
    if ('problems' in planned) throw new Error(planned.problems[0]?.problem.template);
    const schedule = new PublishSchedule({
      intervalMs: sendEvery,
      send: async () => {
        if (this.#connection !== connection) return undefined;
        const sending = publish(service, {
          id: 'example',
          draft,
          plan: planned.plan,
          functions,
          partitions: shape.partitions,
          // It is stopped between two sends.
          signal: new AbortController().signal,
          now: Date.now,
          seed: () => Math.floor(Math.random() * 2 ** 31),
          problemText: ({ template }) => template,
          onProgress: () => undefined,
        });
        this.#sending = sending;
        const outcome = await sending;
        return 'send' in outcome ? outcome.send : undefined;
      },
      ended: () => this.#ended(schedule),
      every: this.#to.every,
    });
    this.#traffic = { connection, topic, schedule };
    schedule.start();
    const activity = { kind: 'example', messagesPerSecond: ordersPerSecond } as const;
    this.#to.activities.begin(activityId, activity, () => this.stop());
    await this.#practise(connection, topic);
    this.#tell();
    await this.#to.topicsChanged();
    return this.view;
  }

  /** Those that somebody has added stay. */
  async #practise({ service, startPracticeConsumer }: ExampleConnection, topic: string): Promise<void> {
    const { practice } = this.#to;
    const { group, consumers } = practice.view;
    if (group === exampleGroup && consumers.length > 0) return;
    const starter = { profile: service.profile, start: startPracticeConsumer };
    await practice.set(starter, { group: exampleGroup, topic }, 1);
    for (const { name } of practice.view.consumers) practice.setRate(name, readPerSecond);
  }

  async #createTopic(service: ExampleConnection['service']): Promise<string> {
    const { topics, brokers } = await service.metadata();
    const name = freeTopic(topics.map((topic) => topic.name));
    const replicationFactor = Math.min(shape.replicationFactor, brokers.length);
    await service.createTopic({ ...shape, name, replicationFactor });
    const made = (await service.metadata()).topics.find((topic) => topic.name === name);
    await this.#to.memory.update(topicKey, made?.id);
    return name;
  }

  /** By its id: somebody may have made another topic of this name since. */
  async #findTopic(service: ExampleConnection['service']): Promise<string | undefined> {
    const id = this.#to.memory.get(topicKey);
    if (id === undefined) return undefined;
    return (await service.metadata()).topics.find((topic) => topic.id === id)?.name;
  }

  #ended(schedule: PublishSchedule | undefined): void {
    // The last send of one that was stopped may outlast the beginning of the next.
    if (schedule === undefined || this.#traffic?.schedule !== schedule) return;
    this.#traffic.schedule = undefined;
    this.#to.activities.end(activityId);
    this.#tell();
  }

  #tell(): void {
    this.#changed.fire();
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
