/** The host side of the Groups view. Samples the watched group and controls the practice consumers. */

import { type Disposable, DisposableStore } from '../../../base/async/disposable.ts';
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { exampleGroup } from '../../../base/kafka/eddyIds.ts';
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import { getDenialMemory } from '../../../client/connection/denialMemory.ts';
import { listDeadLetterTopics } from '../../../client/diagnosis/latestDeadLetter.ts';
import { toKafkaError } from '../../../client/errors.ts';
import type { HoldChange } from '../../../client/groups/holdConsumers.ts';
import type { EmbeddedClusterControl } from '../../../services/clusters/embedded/embeddedClusterControl.ts';
import type { Demand } from '../../../services/clusters/live/demand.ts';
import type { FindingAction } from '../../../services/clusters/live/displayedFinding.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { LiveFindings } from '../../../services/clusters/live/liveFindings.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { ListenerSource } from '../../../services/project/findAckHint.ts';
import type { DashboardViewId, WatchTarget } from '../dashboardProtocol.ts';
import { DeadLetterWatcher } from '../flow/deadLetterWatcher.ts';
import type { DashboardFrame, SessionConnection, ViewSession } from '../viewSession.ts';
import type { ProtocolSupport } from './groupsProtocol.ts';
import type { GroupAction, GroupsRequest } from './groupsRequests.ts';
import { groupsRequest } from './groupsRequests.ts';
import { type GroupSource, GroupWatcher, missingSourceTopicsError } from './groupWatcher.ts';
import { listDeadLetterNotes } from './listDeadLetterNotes.ts';
import type { PracticePool } from './practicePool.ts';
import { ScheduledGroupSource } from './scheduledGroupSource.ts';

type PracticeRequest = Extract<GroupsRequest, { readonly type: 'practice' }>;

export interface GroupsDependencies {
  readonly l10n: FormattingLocalizer;
  /** The practice consumers, including those of the example. */
  readonly practice: PracticePool;
  /** The shared cluster state, so that all views show the same data for a group. */
  readonly live: Pick<LiveCluster, 'snapshot' | 'cache' | 'describeGroup' | 'onDidForgetDenials'>;
  readonly findings: Pick<LiveFindings, 'state' | 'watch'>;
  readonly programs?: ProgramNames;
  readonly flowCode?: ListenerSource;
  /** Runs the command of a finding's action. */
  findingAction(action: FindingAction, findingId: string): Promise<unknown>;
  /** Returns the embedded cluster, or undefined while another cluster is selected. */
  embedded(): EmbeddedClusterControl | undefined;
  /** Runs a command on a group. Resolves when the command has finished. */
  groupAction(action: GroupAction, group: string, topic?: string): Promise<unknown>;
  deleteTemporaryGroups(groupIds: readonly string[]): Promise<void>;
  holdConsumers(change: HoldChange): Promise<void>;
  /**
   * Prompts whether practice consumers may join a group that an application may be using.
   * @param totalLag The group's lag. The practice consumers would consume these messages, and the application
   * would miss them.
   */
  confirmJoinGroup(group: string, totalLag: number): Promise<boolean>;
}

/** Errors that affect only one group. They do not indicate a problem with the cluster. */
const groupSpecificErrors = new Set(['GROUP_AUTHORIZATION_FAILED', 'UNSUPPORTED', missingSourceTopicsError]);

/**
 * The groups that are intended for practice consumers: the group that the view suggests, and the group of the
 * example.
 */
const practiceGroups: readonly string[] = ['practice', exampleGroup];

export class GroupsSession implements ViewSession {
  readonly #frame: DashboardFrame;
  readonly #deps: GroupsDependencies;
  readonly #watcher: GroupWatcher;
  readonly #scheduled: ScheduledGroupSource;
  readonly #pool: PracticePool;
  readonly #disposables = new DisposableStore();
  /**
   * The groups that practice consumers may join without another prompt: practice groups, and groups that the
   * user approved.
   */
  readonly #approvedGroups = new Set<string>();
  #watchTarget: WatchTarget = { group: '', topic: '' };
  /** The topic of the last snapshot, unless it had several. The opened group includes their offsets. */
  #shownTopic: string | undefined;
  #deadLetters = new DeadLetterWatcher();
  #isProtocolChecked = false;
  #protocolSupport: ProtocolSupport | undefined;
  /** Set while the view is visible. */
  #findingsWatch: Disposable | undefined;

  constructor(frame: DashboardFrame, dependencies: GroupsDependencies) {
    this.#frame = frame;
    this.#deps = dependencies;
    this.#watcher = new GroupWatcher(dependencies.l10n, dependencies.programs, dependencies.flowCode);
    this.#scheduled = new ScheduledGroupSource(dependencies.live);
    this.#pool = dependencies.practice;
    this.#disposables.addAll(
      this.#pool.onDidChange(() => this.#postPractice()),
      dependencies.live.onDidForgetDenials(() => this.#scheduled.clear()),
    );
  }

  receive(message: unknown): Promise<void> | undefined {
    const request = groupsRequest.safeParse(message).data;
    return request && this.#handle(request);
  }

  setActiveView(view: DashboardViewId | null): void {
    const previous = this.#findingsWatch;
    this.#findingsWatch = view === 'groups' ? this.#deps.findings.watch() : undefined;
    previous?.dispose();
    this.#isProtocolChecked = false;
  }

  getDemand(): Demand {
    const { group } = this.#watchTarget;
    if (this.#frame.view !== 'groups' || group === '') return {};
    const { snapshot } = this.#deps.live;
    if (snapshot !== undefined && !this.#frame.isScheduled)
      return { openedTopics: listDeadLetterTopics(snapshot.cluster.topics, snapshot.groups) };
    return { openedGroups: [group], topics: this.#shownTopic === undefined ? [] : [this.#shownTopic] };
  }

  sendInitialState(): void {
    this.#watcher.resend();
    this.#postPractice();
    this.#postProtocolSupport();
  }

  async reconnect(): Promise<void> {
    this.#watcher.clear();
    this.#deadLetters = new DeadLetterWatcher();
    this.#scheduled.clear();
    this.#isProtocolChecked = false;
    this.#frame.postIfChanged({ type: 'group' });
    this.#approvedGroups.clear();
    this.#protocolSupport = undefined;
    await this.#pool.switchCluster(this.#frame.connection?.service.profile);
  }

  async poll(): Promise<void> {
    const { connection, cluster } = this.#frame;
    void this.#checkProtocolSupport(connection);
    this.#postFindings();
    this.#postGroupLags();
    if (connection === undefined || cluster === undefined || this.#watchTarget.group === '') {
      this.#frame.postIfChanged({ type: 'group' });
      return;
    }
    void this.#postDeadLetters(connection);
    const source = this.#getSource(connection);
    if (source === undefined) return;
    const pendingSnapshot = this.#watcher.poll(
      source,
      cluster,
      this.#watchTarget,
      (id) => this.#pool.getConsumerInfo(id),
      this.#deps.embedded()?.events,
      () => this.#frame.now(),
    );
    const group = await pendingSnapshot.catch((error: unknown) => {
      const { name, message } = toKafkaError(error);
      // The coordinator can be down while the rest of the cluster works. Other views must not show that as an
      // error.
      if (!groupSpecificErrors.has(name) && this.#frame.view !== 'groups') return;
      if (!groupSpecificErrors.has(name)) throw error;
      this.#frame.post({ type: 'group', group: null, failure: { name, message } });
    });
    if (group === undefined) return;
    this.#shownTopic = group?.topic || undefined;
    this.#frame.post({ type: 'group', group });
    if (group?.group === this.#pool.view.group) {
      this.#pool.forgetKilled(
        new Set(group.consumers.filter((consumer) => consumer.practice).map((consumer) => consumer.name)),
      );
    }
  }

  /** The practice consumers keep running, because other sessions can share their pool. */
  async close(): Promise<void> {
    this.#disposables.dispose();
    this.#findingsWatch?.dispose();
  }

  /** Returns undefined if the view is hidden and a sample would need a request to a shared cluster. */
  #getSource({ service }: SessionConnection): GroupSource | undefined {
    const { live } = this.#deps;
    const direct: GroupSource = {
      describeGroup: async (id) => (await live.cache.confirmGroup?.(id)) ?? live.describeGroup(id),
      offsets: async (topics) => (await live.cache.confirmOffsets?.(topics)) ?? service.offsets(topics),
      eddy: () => service.eddy(),
      admin: service.admin,
    };
    if (!this.#frame.isScheduled) return direct;
    if (this.#frame.view !== 'groups' && this.#scheduled.find(this.#watchTarget.group) === undefined)
      return undefined;
    return {
      ...direct,
      isScheduled: true,
      describeGroup: (id) => this.#scheduled.describeGroup(id, this.#frame.now()),
      offsets: async (topics) => this.#scheduled.getOffsets(topics),
    };
  }

  async #handle(request: GroupsRequest): Promise<void> {
    switch (request.type) {
      case 'watch':
        return this.#watchGroup(request.watch);
      case 'practice':
        await this.#setPracticeConsumers(request);
        return this.#frame.clearActionError();
      case 'practiceRate':
        return this.#pool.setRate(request.name, request.messagesPerSecond);
      case 'groupAction':
        await this.#deps.groupAction(request.action, request.group, request.topic);
        return this.#frame.refreshMetadata();
      case 'deleteTemporaryGroups':
        await this.#deps.deleteTemporaryGroups(request.groupIds);
        return this.#frame.refreshMetadata();
      case 'holdConsumers':
        await this.#deps.holdConsumers(request);
        this.#frame.clearActionError();
        return this.#frame.poll();
      case 'findingAction':
        await this.#deps.findingAction(request.action, request.finding);
        return;
      case 'killPractice':
        await this.#pool.kill(request.name);
        return this.#frame.clearActionError();
    }
  }

  async #watchGroup(watch: WatchTarget): Promise<void> {
    // The selection is a request of the user, although a poll reads the group.
    const profile = this.#frame.connection?.service.profile;
    if (profile !== undefined) getDenialMemory(profile).forgetGroup(watch.group);
    this.#scheduled.clear();
    if (watch.group !== this.#watchTarget.group || watch.topic !== this.#watchTarget.topic) {
      this.#watchTarget = watch;
      await this.#frame.poll();
    }
  }

  async #setPracticeConsumers({ watch, count, protocol }: PracticeRequest): Promise<void> {
    const { connection, cluster } = this.#frame;
    const exists = cluster?.topics.some((topic) => topic.name === watch.topic) ?? false;
    if (connection === undefined || !exists || watch.group === '') {
      return;
    }
    this.#watchTarget = watch;
    if (count > 0 && !(await this.#mayJoin(watch.group))) {
      this.#frame.post({ type: 'practice', practice: this.#pool.view, rejected: true });
      return;
    }
    const starter = { profile: connection.service.profile, start: connection.startPracticeConsumer };
    await this.#pool.set(starter, watch, count, protocol);
    this.#frame.notifyActivity();
  }

  /**
   * Returns true if practice consumers may join the group. Joining is risky, because an application in the
   * same group would never receive the messages that the practice consumers commit.
   */
  async #mayJoin(group: string): Promise<boolean> {
    const isPracticeGroup = practiceGroups.includes(group);
    const isEmbedded = this.#deps.embedded() !== undefined;
    // Approved groups, and practice groups on the embedded cluster, need no check. Describing a practice
    // group could also block, because a new cluster has no coordinator yet.
    if (this.#approvedGroups.has(group) || (isPracticeGroup && isEmbedded)) return true;
    const { members, partitions, progress } = await this.#deps.live.describeGroup(group);
    const isUnused = isPracticeGroup || (members.length === 0 && partitions.length === 0);
    const hasOnlyPracticeMembers =
      members.length > 0 && members.every(({ clientId }) => isPracticeClientId(clientId));
    const totalLag = progress?.waiting ?? partitions.reduce((sum, { lag }) => sum + (lag ?? 0), 0);
    // If a practice group has only practice consumers from another window, no application is using it.
    const isSafe = (isPracticeGroup && hasOnlyPracticeMembers) || (isUnused && isEmbedded);
    const isApproved = isSafe || (await this.#deps.confirmJoinGroup(group, totalLag));
    if (isApproved) this.#approvedGroups.add(group);
    return isApproved;
  }

  /**
   * Checks whether the cluster supports the consumer protocol. The check repeats on every poll until it does,
   * because the protocol can be enabled at any time. On a shared cluster, it repeats only when a view opens.
   */
  async #checkProtocolSupport(connection: SessionConnection | undefined): Promise<void> {
    if (connection === undefined || this.#protocolSupport === 'served') return;
    if (this.#frame.cluster === undefined || (this.#frame.isScheduled && this.#isProtocolChecked)) return;
    this.#isProtocolChecked = true;
    const level = await connection.service.admin.featureLevel('group.version').catch(() => null);
    if (level === null || connection !== this.#frame.connection) return;
    this.#protocolSupport = level === undefined ? 'absent' : level === 0 ? 'off' : 'served';
    this.#postProtocolSupport();
  }

  #postProtocolSupport(): void {
    if (this.#protocolSupport !== undefined) {
      this.#frame.postIfChanged({ type: 'newProtocol', support: this.#protocolSupport });
    }
  }

  #postFindings(): void {
    const { group } = this.#watchTarget;
    const { findings, isPaused } = this.#deps.findings.state;
    const groupFindings = findings.filter(({ subject }) => subject.groupId === group);
    this.#frame.postIfChanged({ type: 'findings', group, findings: groupFindings, isPaused });
  }

  /** Reads nothing on a shared cluster, where most dead-letter topics belong to other teams. */
  async #postDeadLetters({ service }: SessionConnection): Promise<void> {
    const { live, l10n } = this.#deps;
    if (this.#frame.view !== 'groups' || live.snapshot === undefined) return;
    await this.#deadLetters.refresh(service, live.snapshot, this.#frame.isScheduled ? new Set() : undefined);
    const groupId = this.#watchTarget.group;
    const group = live.snapshot?.groups.find((polled) => polled.groupId === groupId) ?? { groupId };
    const notes = listDeadLetterNotes(this.#deadLetters.letters, group, l10n);
    this.#frame.postIfChanged({ type: 'groupDeadLetters', notes });
  }

  #postGroupLags(): void {
    if (this.#frame.view !== 'groups') return;
    const lags = (this.#deps.live.snapshot?.groups ?? []).flatMap(({ groupId, progress }) => {
      if (progress === undefined) return [];
      return { group: groupId, lag: progress.waiting ?? null, isApproximate: progress.isApproximate };
    });
    this.#frame.postIfChanged({ type: 'groupLags', lags });
  }

  #postPractice(): void {
    this.#frame.postIfChanged({ type: 'practice', practice: this.#pool.view });
  }
}
