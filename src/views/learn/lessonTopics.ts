/** Remembers the topics of the lessons by ID, and deletes none with the user's data without a question. */

import type { Localizer } from '../../base/localizer.ts';
import type { UntypedStorage } from '../../base/storedData/stateStorage.ts';
import { requireDone } from '../../client/actionResult.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import type { TopicInfo } from '../../client/model.ts';
import { identifyTopic, type PlannedTopic } from '../../services/admin/plannedTopics.ts';
import { executeTopicDeletion } from '../../services/admin/topicDeletion.ts';
import type { HostDialogs } from '../dashboard/host/dashboardHost.ts';
import { learnTopic } from './lesson.ts';

export interface LessonTopicDependencies extends Pick<HostDialogs, 'confirm'> {
  /** Stores the IDs of the lessons' topics on this workspace's cluster. */
  readonly workspaceState: UntypedStorage;
  readonly l10n: Localizer;
}

const idsKey = 'eddy.learn.topicIds';
const maxStoredIds = 100;

export class LessonTopics {
  readonly #deps: LessonTopicDependencies;
  /** The topic that Eddy has created since this window opened, and the messages that it sent there. */
  #own: { readonly id: TopicInfo['id']; messageCount: number } | undefined;

  constructor(dependencies: LessonTopicDependencies) {
    this.#deps = dependencies;
  }

  /** Returns the topics that belong to lessons. A new topic with the name of an earlier one does not. */
  filter(topics: readonly TopicInfo[]): readonly TopicInfo[] {
    const ids = this.#readIds();
    return topics.filter(({ id }) => ids.includes(id));
  }

  /** Adds the topic with this name to those of the lessons, if it exists. */
  async remember(topics: readonly TopicInfo[], name: string): Promise<void> {
    const id = topics.find((topic) => topic.name === name)?.id;
    if (id === undefined) return;
    await this.#deps.workspaceState.update(
      idsKey,
      [...new Set([...this.#readIds(), id])].slice(-maxStoredIds),
    );
  }

  /** Creates the lesson topic. An existing one is deleted first, because it may have too few partitions. */
  async create(service: ClusterService): Promise<void> {
    const { topics, brokers } = await service.metadata();
    if (
      !(await this.delete(
        service,
        topics.filter(({ name }) => name === learnTopic),
      ))
    )
      return;
    await service.createTopic({
      name: learnTopic,
      partitions: 3,
      replicationFactor: Math.min(3, brokers.length),
    });
    const cluster = await service.metadata();
    this.#own = { id: identifyTopic(cluster, learnTopic).id, messageCount: 0 };
    await this.remember(cluster.topics, learnTopic);
  }

  /** Counts the acknowledged messages that a lesson has published. */
  addPublished(count: number): void {
    if (this.#own !== undefined) this.#own.messageCount += count;
  }

  /**
   * Returns false if the user cancels.
   * @throws {KafkaError}
   */
  async delete(service: ClusterService, topics: readonly TopicInfo[]): Promise<boolean> {
    if (topics.length === 0) return true;
    const { clusterId } = await service.metadata();
    const plan = topics.map((topic): PlannedTopic => ({ ...topic, clusterId }));
    if (!(await this.#confirm(service, topics))) return false;
    requireDone(await executeTopicDeletion(service, plan));
    return true;
  }

  async #confirm(service: ClusterService, topics: readonly TopicInfo[]): Promise<boolean> {
    const { l10n } = this.#deps;
    const offsets = await service.offsets(topics.map(({ name }) => name));
    const contents = topics.map(({ id, name, partitions }) => {
      const ranges = offsets.filter(({ topic }) => topic === name);
      if (ranges.length < partitions.length)
        return {
          isOwn: false,
          line: l10n.t('{0} (messages: unknown, because a partition has no leader)', name),
        };
      const written = ranges.reduce((sum, { high }) => sum + high, 0);
      const stored = ranges.reduce((sum, { low, high }) => sum + high - low, 0);
      const isOwn = this.#own !== undefined && id === this.#own.id && written === this.#own.messageCount;
      return { isOwn, line: l10n.t('{0} (messages: {1})', name, stored) };
    });
    if (contents.every(({ isOwn }) => isOwn)) return true;
    const action = l10n.t('Delete');
    const names = topics.map(({ name }) => name);
    const message =
      names.length === 1
        ? l10n.t('Delete topic {0}?', names.join())
        : l10n.t('Delete {0} topics?', names.length);
    const detail = [
      contents.map(({ line }) => line).join('\n'),
      l10n.t('All messages are deleted as well. This cannot be undone.'),
    ].join('\n\n');
    return (await this.#deps.confirm({ severity: 'warning', message, detail, actions: [action] })) === action;
  }

  #readIds(): readonly unknown[] {
    const stored = this.#deps.workspaceState.get(idsKey);
    return Array.isArray(stored) ? stored : [];
  }
}
