/**
 * Follows the sends of the Publish view, and runs Skip This Message. It uses the groups that `LiveCluster`
 * polls anyway, and adds only a few requests immediately after a send. Following pauses while the dashboard
 * is hidden. A skip continues, because the user must leave the dashboard to stop the consumers.
 */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { toKafkaError } from '../../../client/errors.ts';
import { createGroupPlan } from '../../../client/groups/groupPlan.ts';
import { type SkipPlan, skipMessage } from '../../../client/groups/skipMessage.ts';
import { HistoryReader } from '../../../client/history/historyReader.ts';
import type { GroupDetail } from '../../../client/model.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { DashboardViewId, PublishResult } from '../dashboardProtocol.ts';
import type { DashboardFrame, ViewSession } from '../viewSession.ts';
import type { MessageProgress } from './progressProtocol.ts';
import { type ProgressRequest, progressRequest, type SkipStatus } from './progressProtocol.ts';
import { SendTracker } from './sendTracker.ts';

export interface ProgressDependencies {
  readonly l10n: FormattingLocalizer;
  readonly live: Pick<LiveCluster, 'snapshot' | 'failure' | 'describeGroup'>;
  /** Returns undefined unless the embedded cluster is selected. */
  embedded(): object | undefined;
  readonly programs?: ProgramNames;
  confirmSkip(service: ClusterService, plan: SkipPlan): Promise<boolean>;
}

const embeddedPolling = { sampleDelaysMs: [5, 15, 30, 50, 100, 200, 400], skipIntervalMs: 250 };
const remotePolling = { sampleDelaysMs: [250, 1_000], skipIntervalMs: 2_000 };
const skipTimeoutMs = 5 * 60_000;

interface Skip {
  readonly controller: AbortController;
  /** The view shows no status while the confirmation is open. */
  isConfirming?: boolean;
  status: SkipStatus;
}

export class ProgressSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: ProgressDependencies;
  #tracker: SendTracker | undefined;
  /** The time at which each result was first posted. A schedule ends some time after its last result. */
  readonly #acknowledgedAt = new WeakMap<PublishResult, number>();
  /** The topic of each followed send. Its offsets are meaningless in a new topic with the same name. */
  readonly #topics = new Map<string, { readonly name: string; readonly id: string | undefined }>();
  readonly #skips = new Set<Skip>();
  #sampling = new AbortController();
  #appliedGroups: readonly GroupDetail[] | undefined;
  #isVisible = true;
  /** A send that began before this time went to another cluster. */
  #connectedAt = 0;

  constructor(frame: DashboardFrame, dependencies: ProgressDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = progressRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  /** Called with the publish history. `finished` is the ID of the send that has just ended. */
  onHistoryChange(sends: readonly PublishResult[], finished: string | null): void {
    for (const send of sends) {
      if (!this.#acknowledgedAt.has(send)) this.#acknowledgedAt.set(send, this.#frame.now());
    }
    for (const id of this.#topics.keys()) {
      if (!sends.some((send) => send.id === id)) this.#remove(id);
    }
    const send = sends.find(({ id }) => id === finished);
    // With acks=0, the offsets are unknown.
    if (send !== undefined && send.acks !== '0' && send.partitions.length > 0) void this.#follow(send);
    else if (this.#tracker !== undefined) this.#post();
  }

  sendInitialState(): void {
    if (this.#tracker !== undefined) this.#post();
  }

  setActiveView(view: DashboardViewId | null): void {
    this.#isVisible = view !== null;
    if (!this.#isVisible) this.#sampling.abort();
  }

  getDemand(): Demand {
    if (this.#frame.view !== 'publish') return {};
    const followed = this.#tracker?.progress.filter(({ isFollowed }) => isFollowed) ?? [];
    return { groups: followed.flatMap(({ groups }) => groups.map(({ groupId }) => groupId)) };
  }

  onMetadataUpdate(): void {
    for (const [id, topic] of this.#topics) {
      if (this.#findTopicId(topic.name) !== topic.id) this.#remove(id);
    }
    if (this.#deps.live.snapshot?.groups !== this.#appliedGroups) void this.#update();
  }

  reconnect(): void {
    this.#connectedAt = this.#frame.now();
    if (this.#tracker === undefined) return;
    this.#sampling.abort();
    for (const id of this.#topics.keys()) this.#remove(id);
    this.#tracker = undefined;
    this.#post();
  }

  async close(): Promise<void> {
    this.reconnect();
  }

  get #polling(): typeof remotePolling {
    return this.#deps.embedded() === undefined ? remotePolling : embeddedPolling;
  }

  async #follow(send: PublishResult): Promise<void> {
    const { connection } = this.#frame;
    if (connection === undefined || send.at < this.#connectedAt) return;
    const { id, topic, partitions } = send;
    const tracker =
      this.#tracker ??
      new SendTracker({
        history: new HistoryReader(connection.service),
        l10n: this.#deps.l10n,
        describeGroup: (groupId) => this.#deps.live.describeGroup(groupId),
        now: () => this.#frame.now(),
      });
    this.#tracker = tracker;
    tracker.add(id, { topic, partitions, at: this.#acknowledgedAt.get(send) ?? send.at });
    this.#topics.set(id, { name: topic, id: this.#findTopicId(topic) });
    await this.#update();
    if (!this.#isVisible || this.#tracker !== tracker) return;
    this.#sampling.abort();
    this.#sampling = new AbortController();
    await tracker.sample(id, this.#polling.sampleDelaysMs, this.#sampling.signal, () => this.#post());
  }

  async #update(): Promise<void> {
    const { snapshot, failure } = this.#deps.live;
    if (this.#tracker === undefined || snapshot === undefined || failure !== undefined || !this.#isVisible)
      return;
    this.#appliedGroups = snapshot.groups;
    await this.#tracker.update(snapshot.groups);
    this.#post();
  }

  async #handle({ type, id, group }: ProgressRequest): Promise<void> {
    const previous = [...this.#skips].find(({ status }) => status.id === id && status.group === group);
    if (type === 'skipMessage' && previous?.status.state === 'waiting') return;
    if (previous !== undefined) this.#endSkip(previous);
    if (type === 'skipMessage') await this.#skip(id, group);
    this.#post();
  }

  async #skip(id: string, group: string): Promise<void> {
    const tracker = this.#tracker;
    const service = this.#frame.connection?.service;
    const progress = tracker?.progress
      .find((send) => send.id === id)
      ?.groups.find(({ groupId }) => groupId === group);
    if (tracker === undefined || service === undefined || progress === undefined) return;
    const skip: Skip = {
      controller: new AbortController(),
      status: { id, group, state: 'waiting', members: 0 },
    };
    const report = (change: Partial<SkipStatus>): void => {
      skip.status = { ...skip.status, ...change };
      this.#post();
    };
    this.#skips.add(skip);
    const message = progress.blocking;
    if (message === undefined) return report({ state: 'moved' });
    const plan = { ...createGroupPlan(service, group), message };
    try {
      skip.isConfirming = true;
      const isConfirmed = await this.#deps.confirmSkip(service, plan).finally(() => {
        skip.isConfirming = false;
      });
      if (!isConfirmed || skip.controller.signal.aborted) return this.#endSkip(skip);
      this.#post();
      const outcome = await skipMessage(service, plan, {
        signal: skip.controller.signal,
        pollIntervalMs: this.#polling.skipIntervalMs,
        timeoutMs: skipTimeoutMs,
        onWaiting: (memberCount, stoppedCount) => report({ members: memberCount - stoppedCount }),
      });
      if (outcome !== 'skipped' && outcome !== 'cancelled') return report({ state: outcome });
      this.#endSkip(skip);
      if (outcome === 'skipped') tracker.markSkipped(group, message);
      this.#frame.notifyActivity();
    } catch (error) {
      report({ state: 'failed', error: toKafkaError(error).message });
    }
  }

  #endSkip(skip: Skip): void {
    skip.controller.abort();
    this.#skips.delete(skip);
  }

  #remove(id: string): void {
    this.#topics.delete(id);
    this.#tracker?.remove(id);
    for (const skip of this.#skips) {
      if (skip.status.id === id) this.#endSkip(skip);
    }
  }

  #findTopicId(name: string): string | undefined {
    return this.#frame.cluster?.topics.find((topic) => topic.name === name)?.id;
  }

  #addProgram(group: MessageProgress): MessageProgress {
    const program = this.#deps.programs?.findGroup(group.groupId);
    return program === undefined ? group : { ...group, program };
  }

  #post(): void {
    const sends = this.#tracker?.progress ?? [];
    // A skip must not continue after its send has left the tracker, because it could not be cancelled.
    for (const id of this.#topics.keys()) {
      if (!this.#tracker?.has(id)) this.#remove(id);
    }
    this.#frame.postIfChanged({
      type: 'groupProgress',
      sends: sends.map((send) => ({ ...send, groups: send.groups.map((group) => this.#addProgram(group)) })),
      skips: [...this.#skips].filter(({ isConfirming }) => !isConfirming).map(({ status }) => status),
    });
  }
}
