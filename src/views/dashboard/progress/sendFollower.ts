/**
 * Follows the sends of the publish history on the selected cluster, with or without a dashboard. It uses the
 * groups that `LiveCluster` polls, and keeps it polling while the newest action has no final outcome.
 */
import { type Disposable, DisposableStore } from '../../../base/async/disposable.ts';
import { Emitter } from '../../../base/async/emitter.ts';
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { HistoryReader } from '../../../client/history/historyReader.ts';
import type { GroupDetail, PartitionOffset } from '../../../client/model.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import { isFinal } from '../../../services/outcomes/followMessages.ts';
import { listPolledGroups, SendTracker } from '../../../services/outcomes/sendTracker.ts';
import type { ListenerSource } from '../../../services/project/findAckHint.ts';
import { type AddedSend, getChoiceId, type PublishHistory } from '../publish/publishHistory.ts';
import type { PublishResult } from '../publish/publishProtocol.ts';
import type { SessionConnection } from '../viewSession.ts';
import type { SendProgress } from './progressProtocol.ts';

interface FollowerDependencies {
  readonly publishHistory: PublishHistory;
  readonly clusters: {
    readonly current: Pick<SessionConnection, 'service'> | undefined;
    readonly embedded?: object | undefined;
  };
  readonly live: Pick<
    LiveCluster,
    'snapshot' | 'pollCount' | 'failure' | 'describeGroup' | 'watch' | 'updateDemand' | 'onDidChange'
  > & { readonly focus: Pick<LiveCluster['focus'], 'listCodeGroups'> };
  readonly flowCode?: ListenerSource;
  readonly l10n: FormattingLocalizer;
}

const sampleDelaysMs = { embedded: [5, 15, 30, 50, 100, 200, 400], remote: [250, 1_000] };
/** A dead letter can appear after the commit, and a consumer can start after the send. */
const minWatchMs = 60_000;

export class SendFollower implements Disposable {
  readonly #deps: FollowerDependencies;
  readonly #disposables = new DisposableStore();
  readonly #changed = new Emitter();
  /** The time at which each result was first added. A schedule ends some time after its last result. */
  readonly #acknowledgedAt = new WeakMap<PublishResult, number>();
  /** The topic of each followed send. Its offsets are meaningless in a new topic with the same name. */
  readonly #topics = new Map<string, { readonly name: string; id: string | undefined }>();
  #service: SessionConnection['service'] | undefined;
  /** A send that began before this time used another connection. */
  #connectedAt = 0;
  #tracker: SendTracker | undefined;
  #watch: Disposable | undefined;
  #lastSend: { readonly id: string; readonly at: number } | undefined;
  #sampling = new AbortController();
  #appliedGroups: readonly GroupDetail[] | undefined;
  /** The history of a message can change while its groups do not. */
  #appliedPollCount = 0;

  readonly onDidChange = this.#changed.event;

  constructor(dependencies: FollowerDependencies) {
    this.#deps = dependencies;
    this.#service = dependencies.clusters.current?.service;
    this.#disposables.addAll(
      this.#changed,
      dependencies.publishHistory.onDidChange((added) => this.#onHistoryChange(added)),
      dependencies.live.onDidChange(() => this.#onClusterChange()),
    );
  }

  /** The sends of the current connection. The newest is first. */
  get sends(): readonly PublishResult[] {
    if (this.#service === undefined) return [];
    const sends = this.#deps.publishHistory.list(getChoiceId(this.#service.profile));
    return sends.filter(({ at }) => at >= this.#connectedAt);
  }

  /** The newest send, followed by the other sends of the same user action. */
  get newestSends(): readonly PublishResult[] {
    return this.#listActionSends(this.sends[0]?.id);
  }

  get progress(): readonly SendProgress[] {
    return this.#tracker?.progress ?? [];
  }

  /** Continues with the sends that a follower of another language has followed so far. */
  copyFrom(other: SendFollower): void {
    this.#service = other.#service;
    this.#connectedAt = other.#connectedAt;
    if (this.#service === undefined || other.#tracker === undefined) return;
    for (const [id, topic] of other.#topics) this.#topics.set(id, { ...topic });
    this.#tracker = this.#createTracker(this.#service);
    this.#tracker.copyFrom(other.#tracker);
  }

  has(id: string): boolean {
    return this.#tracker?.has(id) === true;
  }

  markSkipped(groupId: string, message: PartitionOffset): void {
    this.#tracker?.markSkipped(groupId, message);
    this.#fireChange();
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#reset();
  }

  #onHistoryChange(added: AddedSend | undefined): void {
    const { sends } = this;
    for (const id of this.#topics.keys()) {
      if (!sends.some((send) => send.id === id)) this.#remove(id);
    }
    if (added !== undefined && sends.includes(added.result)) {
      const { result, isFinished } = added;
      const at = this.#acknowledgedAt.get(result) ?? Date.now();
      this.#acknowledgedAt.set(result, at);
      // With acks=0, the offsets are unknown.
      if (isFinished && result.acks !== '0' && result.partitions.length > 0) void this.#follow(result, at);
    }
    this.#fireChange();
  }

  #onClusterChange(): void {
    const { clusters, live } = this.#deps;
    if (clusters.current?.service !== this.#service) this.#reset();
    if (this.#topics.size === 0) return;
    for (const [id, topic] of this.#topics) {
      const topicId = this.#findTopicId(topic.name);
      // The send may have created the topic.
      topic.id ??= topicId;
      if (topicId !== topic.id) this.#remove(id);
    }
    if (live.snapshot?.groups !== this.#appliedGroups || live.pollCount !== this.#appliedPollCount)
      void this.#update();
    this.#fireChange();
  }

  #reset(): void {
    this.#service = this.#deps.clusters.current?.service;
    this.#connectedAt = Date.now();
    this.#sampling.abort();
    this.#topics.clear();
    this.#tracker = undefined;
    this.#fireChange();
  }

  #createTracker(service: SessionConnection['service']): SendTracker {
    const { live, l10n, flowCode } = this.#deps;
    return new SendTracker({
      code: flowCode,
      history: new HistoryReader(service),
      l10n,
      describeGroup: (groupId) => live.describeGroup(groupId),
      listCodeGroups: () => live.focus.listCodeGroups(),
      now: () => Date.now(),
    });
  }

  async #follow({ id, topic, partitions, at: startedAt }: PublishResult, at: number): Promise<void> {
    if (this.#service === undefined) return;
    const { live, clusters } = this.#deps;
    this.#tracker ??= this.#createTracker(this.#service);
    const tracker = this.#tracker;
    tracker.add(id, { topic, partitions, startedAt, at });
    this.#topics.set(id, { name: topic, id: undefined });
    this.#lastSend = { id, at };
    if (this.#watch === undefined) {
      // The snapshot is outdated if no view has been watching the cluster.
      this.#appliedGroups = live.snapshot?.groups;
      this.#appliedPollCount = live.pollCount;
      this.#watch = live.watch(() => this.#getDemand());
      await live.updateDemand();
    }
    await this.#update();
    if (this.#tracker !== tracker) return;
    this.#sampling.abort();
    this.#sampling = new AbortController();
    const delaysMs = sampleDelaysMs[clusters.embedded === undefined ? 'remote' : 'embedded'];
    await tracker.sample(id, delaysMs, this.#sampling.signal, () => this.#fireChange());
  }

  async #update(): Promise<void> {
    const { snapshot, failure, pollCount } = this.#deps.live;
    if (this.#tracker === undefined || snapshot === undefined || failure !== undefined) return;
    this.#appliedGroups = snapshot.groups;
    this.#appliedPollCount = pollCount;
    await this.#tracker.update(snapshot.groups);
    this.#fireChange();
  }

  #listActionSends(sendId: string | undefined): readonly PublishResult[] {
    const { sends } = this;
    const send = sends.find(({ id }) => id === sendId);
    if (send === undefined) return [];
    return send.actionId === undefined ? [send] : sends.filter(({ actionId }) => actionId === send.actionId);
  }

  get #lastProgress(): readonly SendProgress[] {
    const sends = this.#listActionSends(this.#lastSend?.id);
    return this.progress.filter(({ id }) => sends.some((send) => send.id === id));
  }

  #getDemand(): Demand {
    return { groups: this.#lastProgress.flatMap(listPolledGroups) };
  }

  #needsPolling(): boolean {
    if (this.#lastSend === undefined || !this.has(this.#lastSend.id)) return false;
    if (Date.now() - this.#lastSend.at < minWatchMs) return true;
    return this.#lastProgress.some((send) => send.isFollowed && awaitsOutcome(send));
  }

  #remove(id: string): void {
    this.#topics.delete(id);
    this.#tracker?.remove(id);
  }

  #findTopicId(name: string): string | undefined {
    return this.#deps.live.snapshot?.cluster.topics.find((topic) => topic.name === name)?.id;
  }

  #fireChange(): void {
    if (!this.#needsPolling()) {
      this.#watch?.dispose();
      this.#watch = undefined;
    }
    this.#changed.fire();
  }
}

/** A stopped group is expected to start if the code names it, or if no other group reads the topic. */
function awaitsOutcome({ groups, stoppedGroups = [] }: SendProgress): boolean {
  if (stoppedGroups.some(({ isInCode }) => isInCode || groups.length === 0)) return true;
  return groups.some((group) => !isFinal(group) || group.state === 'retrying');
}
