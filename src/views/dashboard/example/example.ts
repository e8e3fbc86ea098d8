/**
 * The introductory example: it publishes orders to a dedicated topic, and a practice consumer reads them too
 * slowly. It runs only on the embedded cluster and deletes only what it created. It does not depend on VS
 * Code.
 */

import { Emitter } from '../../../base/async/emitter.ts';
import { exampleGroup } from '../../../base/kafka/eddyIds.ts';
import { englishLocalizer } from '../../../base/localizer.ts';
import type { UntypedStorage } from '../../../base/storedData/stateStorage.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { deletePracticeGroup } from '../../../client/groups/deleteGroup.ts';
import { PublishSchedule } from '../../../client/produce/publishSchedule.ts';
import { fetchTopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import { planProducerText } from '../../../formats/kafkaFile/producerText.ts';
import { deletePracticeTopics } from '../../../services/admin/topicDeletion.ts';
import type { Activities } from '../../../services/clusters/live/activities.ts';
import type { TemplateFunctionLoader } from '../../../services/run/templates.ts';
import type { PracticePool } from '../groups/practicePool.ts';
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
  readonly service: ClusterService;
}

export interface ExampleDependencies {
  /** `embedded` is undefined unless the embedded cluster is running and selected. */
  readonly clusters: { readonly embedded: unknown; readonly current: ExampleConnection | undefined };
  readonly practice: PracticePool;
  readonly activities: Activities;
  /** Stores the ID of the example's topic, because the topic can still exist after VS Code restarts. */
  readonly workspaceState: UntypedStorage;
  readonly templates: Pick<TemplateFunctionLoader, 'load'>;
  every(intervalMs: number, tick: () => void): () => void;
  topicsChanged(): Promise<unknown>;
}

/** `withoutTopic`: the topic that the example created no longer exists, but its name may be in use again. */
type ExampleRemoval = 'all' | 'withoutTopic' | 'nothing';

const topicKey = 'eddy.example.topic';
const activityId = 'example';
const topicDefaults = { partitions: 3, replicationFactor: 3 };

interface Traffic {
  readonly connection: ExampleConnection;
  readonly topic: string;
  /** undefined once publishing has ended. */
  schedule: PublishSchedule | undefined;
}

export class Example {
  readonly #deps: ExampleDependencies;
  readonly #changeEmitter = new Emitter();
  readonly onDidChange = this.#changeEmitter.event;
  #traffic: Traffic | undefined;
  #pendingStart: Promise<ExampleView | null> | undefined;
  #pendingSend: Promise<unknown> = Promise.resolve();

  constructor(dependencies: ExampleDependencies) {
    this.#deps = dependencies;
  }

  /** The status of the example, or null if it has not run on the selected cluster. */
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
    const { embedded, current } = this.#deps.clusters;
    return embedded === undefined ? undefined : current;
  }

  /**
   * Starts publishing orders and starts one consumer. Creates the topic if needed. Returns null without the
   * embedded cluster.
   * @throws {KafkaError}
   */
  start(): Promise<ExampleView | null> {
    this.#pendingStart ??= this.#start().finally(() => {
      this.#pendingStart = undefined;
    });
    return this.#pendingStart;
  }

  /** Stops publishing. The consumer continues to read the remaining orders. */
  stop(): void {
    const schedule = this.#traffic?.schedule;
    schedule?.stop();
    this.#handleScheduleEnd(schedule);
  }

  /**
   * Stops the example and deletes its topic and group.
   * @throws {KafkaError}
   */
  async remove(): Promise<ExampleRemoval> {
    await this.#pendingStart?.catch(() => undefined);
    this.stop();
    const connection = this.#connection;
    if (connection === undefined) return 'nothing';
    // Wait for the last send. If it arrived after the deletion, it would auto-create the topic again.
    await this.#pendingSend;
    if (this.#deps.practice.view.group === exampleGroup) await this.#deps.practice.closeAll();
    const hadGroup = await deletePracticeGroup(connection.service, exampleGroup);
    const topic = await this.#findTopic(connection.service);
    if (topic !== undefined) await deletePracticeTopics(connection.service, [topic]);
    const hadExample = hadGroup || this.view !== null;
    await this.#deps.workspaceState.update(topicKey, undefined);
    this.#traffic = undefined;
    this.#fireChange();
    await this.#deps.topicsChanged();
    if (topic !== undefined) return 'all';
    return hadExample ? 'withoutTopic' : 'nothing';
  }

  async #start(): Promise<ExampleView | null> {
    const connection = this.#connection;
    if (connection === undefined || this.view?.isRunning === true) return this.view;
    const { service } = connection;
    const topic = (await this.#findTopic(service)) ?? (await this.#createTopic(service));
    const functions = await this.#deps.templates.load();
    const draft = createOrderDraft(topic);
    const planResult = planProducerText(draft, functions);
    if ('problems' in planResult) throw new Error(planResult.problems[0]?.problem.template);
    const limits = fetchTopicLimits(service, topic).catch(() => undefined);
    const schedule = new PublishSchedule({
      intervalMs: sendIntervalMs,
      send: async () => {
        if (this.#connection !== connection) return undefined;
        const sending = publish(service, {
          id: 'example',
          draft,
          limits,
          l10n: englishLocalizer,
          plan: planResult.plan,
          functions,
          partitions: topicDefaults.partitions,
          // The example stops between sends, so a send is never aborted.
          signal: new AbortController().signal,
          now: Date.now,
          seed: () => Math.floor(Math.random() * 2 ** 31),
          problemText: ({ template }) => template,
          onProgress: () => undefined,
        });
        this.#pendingSend = sending;
        const result = await sending;
        return 'send' in result ? result.send : undefined;
      },
      ended: () => this.#handleScheduleEnd(schedule),
      every: this.#deps.every,
    });
    this.#traffic = { connection, topic, schedule };
    schedule.start();
    const activity = { kind: 'example', messagesPerSecond: ordersPerSecond } as const;
    this.#deps.activities.add(activityId, activity, () => this.stop());
    await this.#startConsumer(connection, topic);
    this.#fireChange();
    await this.#deps.topicsChanged();
    return this.view;
  }

  /** Starts one practice consumer, unless the example's group already has some. */
  async #startConsumer({ service, startPracticeConsumer }: ExampleConnection, topic: string): Promise<void> {
    const { practice } = this.#deps;
    const { group, consumers } = practice.view;
    if (group === exampleGroup && consumers.length > 0) return;
    const starter = { profile: service.profile, start: startPracticeConsumer };
    practice.setGroupRate(exampleGroup, consumedPerSecond);
    await practice.set(starter, { group: exampleGroup, topic }, 1);
  }

  async #createTopic(service: ExampleConnection['service']): Promise<string> {
    const { topics, brokers } = await service.metadata();
    const name = findUnusedTopicName(topics.map((topic) => topic.name));
    const replicationFactor = Math.min(topicDefaults.replicationFactor, brokers.length);
    await service.createTopic({ ...topicDefaults, name, replicationFactor });
    const createdTopic = (await service.metadata()).topics.find((topic) => topic.name === name);
    await this.#deps.workspaceState.update(topicKey, createdTopic?.id);
    return name;
  }

  /** Finds the topic by ID, because the user may have created another topic with the same name. */
  async #findTopic(service: ExampleConnection['service']): Promise<string | undefined> {
    const id = this.#deps.workspaceState.get(topicKey);
    if (id === undefined) return undefined;
    return (await service.metadata()).topics.find((topic) => topic.id === id)?.name;
  }

  #handleScheduleEnd(schedule: PublishSchedule | undefined): void {
    // The last send of a stopped schedule can finish after the next schedule has started.
    if (schedule === undefined || this.#traffic?.schedule !== schedule) return;
    this.#traffic.schedule = undefined;
    this.#deps.activities.remove(activityId);
    this.#fireChange();
  }

  #fireChange(): void {
    this.#changeEmitter.fire();
  }
}
