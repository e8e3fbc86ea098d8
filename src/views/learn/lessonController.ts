/**
 * Runs the lessons. It checks the open lesson against the live cluster and executes the actions of its
 * buttons. It does not depend on VS Code.
 */

import type { Disposable } from '../../base/async/disposable.ts';
import { Emitter } from '../../base/async/emitter.ts';
import { TaskQueue } from '../../base/async/taskQueue.ts';
import type { UntypedStorage } from '../../base/storedData/stateStorage.ts';
import { toKafkaError } from '../../client/errors.ts';
import { isEddyClientId } from '../../cluster/diagnosis/clientFamily.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { DashboardViewState } from '../dashboard/dashboardViewState.ts';
import type { LearnRequest } from './learnProtocol.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonSnapshot,
  learnGroup,
  learnTopic,
  lessonViews,
} from './lesson.ts';
import { LessonRun } from './lessonRun.ts';
import { startTraffic } from './lessons/lag.ts';
import { showChart } from './lessons/sharing.ts';
import { type LessonToolDependencies, LessonTools } from './lessonTools.ts';
import { type LessonTopicDependencies, LessonTopics } from './lessonTopics.ts';
import { findObstacle, type LessonObstacle } from './obstacles.ts';
import { endOffsets, stableMembers } from './snapshotQueries.ts';
import { WrittenMessages } from './writtenMessages.ts';

export interface LessonControllerDependencies extends LessonToolDependencies, LessonTopicDependencies {
  readonly live: Pick<LiveCluster, 'cluster' | 'snapshot' | 'refresh' | 'watch' | 'onDidChange'>;
  readonly lessons: readonly Lesson[];
  /** Stores the lessons that the user has completed. */
  readonly globalState: UntypedStorage;
  readonly shown: Readonly<DashboardViewState>;
  now(): number;
}

type PressedButton = Extract<LearnRequest, { readonly type: 'press' }>['button'];

const doneKey = 'eddy.learn.done';
const pollIntervalMs = 1_000;
const pauseTrafficAfterMs = 60_000;

export class LessonController {
  readonly lessons: readonly Lesson[];
  readonly #deps: LessonControllerDependencies;
  readonly #tools: LessonTools;
  readonly #topics: LessonTopics;
  readonly #written = new WrittenMessages();
  readonly #changed = new Emitter();
  readonly onDidChange = this.#changed.event;
  readonly #liveSubscription: Disposable;
  /** Serializes the operations that open and close lessons. */
  readonly #queue = new TaskQueue();
  #run: LessonRun | undefined;
  #failure: string | undefined;
  #isVisible = false;
  #lastVisibleMs = 0;
  /** True if the lesson's background publishing is paused, because the lesson has been hidden for a while. */
  #isTrafficPaused = false;
  #awaitsConsumer = false;
  #topicWatch: Disposable | undefined;
  #stopPolling: (() => void) | undefined;

  constructor(dependencies: LessonControllerDependencies) {
    this.#deps = dependencies;
    this.lessons = dependencies.lessons;
    this.#topics = new LessonTopics(dependencies);
    this.#tools = new LessonTools(dependencies, this.#written, this.#topics);
    this.#liveSubscription = dependencies.live.onDidChange(() => this.#fireChange());
  }

  /** The run of the open lesson. */
  get run(): LessonRun | undefined {
    return this.#run;
  }

  /** The error of the last action, if it failed. */
  get failure(): string | undefined {
    return this.#failure;
  }

  /**
   * The current state of the cluster. Undefined if the embedded cluster is not running or has not been polled
   * yet.
   */
  get snapshot(): LessonSnapshot | undefined {
    const embedded = this.#deps.embeddedCluster();
    const { snapshot } = this.#deps.live;
    if (embedded === undefined || snapshot === undefined) return undefined;
    const practice = this.#deps.practice.view;
    const running = practice.group === learnGroup ? practice.consumers : [];
    return {
      at: this.#deps.now(),
      reading: snapshot,
      nodes: embedded.nodes,
      consumers: this.#deps.practice.listConsumers(learnGroup),
      consumerRates: running.map(({ messagesPerSecond }) => messagesPerSecond),
      ownTopics: this.topics,
      clients: embedded.clients.filter((id) => !isEddyClientId(id)),
      written: this.#written.all,
      shown: { ...this.#deps.shown },
    };
  }

  /** The problem that blocks the open lesson, or all lessons if none is open. */
  get obstacle(): LessonObstacle | undefined {
    const { l10n } = this.#deps;
    const obstacle = findObstacle(this.snapshot, this.#run?.lesson, l10n);
    if (obstacle !== undefined || !this.#lacksTraffic) return obstacle;
    return { text: l10n.t('This lesson needs its traffic, which has stopped.'), action: startTraffic(l10n) };
  }

  isDone({ id }: Lesson): boolean {
    return this.#doneIds.includes(id);
  }

  /** The existing topics that lessons have created. */
  get topics(): readonly string[] {
    return this.#topics.filter(this.#deps.live.cluster?.topics ?? []).map(({ name }) => name);
  }

  setVisible(visible: boolean): void {
    this.#isVisible = visible;
    this.#updatePolling();
  }

  /** Starts a lesson from its first step, and opens its view. Starts the cluster first if necessary. */
  async open(lesson: Lesson): Promise<void> {
    await this.#queue.run(() => this.#open(lesson));
  }

  /** Returns to the list of lessons. Stopped brokers stay down, and the list shows a notice about them. */
  async close(): Promise<void> {
    await this.#queue.run(() => this.#close());
  }

  /** Executes the action of a button. */
  async press(button: PressedButton): Promise<void> {
    const action = this.#findAction(button);
    if (action === undefined) return;
    if (button === 'step') this.#run?.recordPress(this.#deps.now());
    const showsPicture =
      this.#run?.lesson.view === lessonViews.picture && this.#deps.shown.view === 'cluster';
    await this.#runAndReport(async () => {
      // No button may act on another cluster that the user has selected during the lesson.
      if (button !== 'notice' && !(await this.#selectEmbedded())) return;
      // The user may have scrolled to the timeline, and would miss the effect of the step.
      if (button === 'step' && showsPicture)
        await this.#tools.show({ ...lessonViews.picture, preserveFocus: true });
      await action.run(this.#tools);
    });
    this.#checkStep();
  }

  /** Deletes the topics and the group that lessons have created. */
  async removeLessonData(): Promise<void> {
    await this.#queue.run(async () => {
      await this.#close();
      await this.#runAndReport(() => this.#tools.remove());
    });
  }

  dispose(): void {
    this.#liveSubscription.dispose();
    this.#changed.dispose();
    void this.close();
  }

  async #open(lesson: Lesson): Promise<void> {
    await this.#close();
    await this.#runAndReport(async () => {
      await this.#selectEmbedded();
      await this.#deps.live.refresh();
      const hasTopic = this.#deps.live.cluster?.topics.some(({ name }) => name === learnTopic);
      if (lesson.usesTopic && !hasTopic) await this.#tools.createTopic();
      if (this.#needsReset(lesson)) await this.#tools.resetGroup();
      this.#deps.practice.setGroupRate(learnGroup, lesson.consumerRate);
      const connection = this.#deps.connection();
      if (lesson.readsMessages && connection) await this.#written.follow(connection.service);
      if (lesson.hasTraffic === true) this.#tools.startTraffic();
      this.#awaitsConsumer = lesson.hasTraffic === 'withConsumer';
      await lesson.setUp?.(this.#tools);
      await this.#deps.live.refresh();
      const { snapshot } = this;
      if (snapshot === undefined) return;
      this.#run = new LessonRun(lesson, snapshot);
      await this.#tools.show(lesson.view);
    });
    if (this.#run === undefined) await this.#stopMessages();
    this.#updatePolling();
  }

  /** Starts the embedded cluster if necessary. Returns false if it does not run in this window. */
  async #selectEmbedded(): Promise<boolean> {
    if (this.#deps.embeddedCluster() === undefined) await this.#tools.startCluster();
    return this.#deps.embeddedCluster() !== undefined;
  }

  #needsReset({ usesTopic, view }: Lesson): boolean {
    const { snapshot } = this.#deps.live;
    // Without a majority, the lesson still opens, so that the user can start the brokers.
    if (!usesTopic || view.group !== learnGroup || snapshot?.withoutMajority) return false;
    // In lesson 3, a new group reads the user's earlier messages. Publish would otherwise report a skip.
    return view.view === 'cluster' || snapshot?.groups.some(({ groupId }) => groupId === learnGroup) === true;
  }

  async #close(): Promise<void> {
    if (this.#run?.lesson.consumerRate !== undefined) this.#deps.practice.setGroupRate(learnGroup);
    this.#run = undefined;
    this.#awaitsConsumer = false;
    this.#isTrafficPaused = false;
    this.#failure = undefined;
    this.#updatePolling();
    await this.#stopMessages();
    this.#fireChange();
  }

  async #stopMessages(): Promise<void> {
    await Promise.all([this.#tools.stopTraffic(), this.#written.stop()]);
  }

  #findAction(button: PressedButton): LessonAction | undefined {
    const run = this.#run;
    switch (button) {
      case 'step':
        return run?.currentStep?.action;
      case 'undo':
        return run?.status.kind === 'offTrack' ? run.status.undo : undefined;
      case 'why':
        return run?.lesson.why.action;
      case 'chart':
        return showChart(this.#deps.l10n);
      case 'notice':
        return this.obstacle?.action;
    }
  }

  /** The user can stop the traffic in the status bar, and it also ends when the cluster stops. */
  get #lacksTraffic(): boolean {
    if (this.#run?.currentStep === undefined || !this.#run.lesson.hasTraffic) return false;
    return !this.#tools.hasTraffic && !this.#awaitsConsumer && !this.#isTrafficPaused;
  }

  get #doneIds(): readonly string[] {
    const stored = this.#deps.globalState.get(doneKey);
    return Array.isArray(stored) ? stored.filter((item) => typeof item === 'string') : [];
  }

  async #runAndReport(task: () => unknown): Promise<void> {
    this.#failure = undefined;
    try {
      await task();
    } catch (error) {
      const { name, message } = toKafkaError(error);
      this.#failure = `${name}: ${message}`;
    }
    this.#fireChange();
  }

  /**
   * Runs the step timer only while a lesson is open, and polls the cluster only while the view is visible.
   */
  #updatePolling(): void {
    const isOpen = this.#run !== undefined;
    if (isOpen) this.#stopPolling ??= this.#deps.every(pollIntervalMs, () => this.#tick());
    else this.#stopPolling = void this.#stopPolling?.();
    if (this.#isVisible) {
      this.#topicWatch ??= this.#deps.live.watch((topics) => ({
        topics: topics.filter(({ name }) => name === learnTopic).map(({ name }) => name),
      }));
    } else this.#topicWatch = void this.#topicWatch?.dispose();
  }

  #tick(): void {
    const now = this.#deps.now();
    if (this.#isVisible || this.#deps.shown.view !== undefined) {
      this.#lastVisibleMs = now;
      if (this.#isTrafficPaused) this.#tools.startTraffic();
      this.#isTrafficPaused = false;
    } else if (this.#tools.hasTraffic && now - this.#lastVisibleMs > pauseTrafficAfterMs) {
      this.#isTrafficPaused = true;
      void this.#tools.stopTraffic();
    }
    if (!this.#isVisible) return;
    if (this.#run?.lesson.killsBrokers) void this.#deps.embeddedCluster()?.refreshNodes();
    this.#followRecoveredPartitions();
    this.#checkStep();
  }

  /** A partition may have had no leader when the lesson opened. The next tick repeats a failed read. */
  #followRecoveredPartitions(): void {
    const { snapshot } = this;
    const connection = this.#deps.connection();
    if (!this.#run?.lesson.readsMessages || snapshot === undefined || connection === undefined) return;
    if ([...endOffsets(snapshot).keys()].every((partition) => this.#written.isFollowing(partition))) return;
    this.#written.follow(connection.service).catch(() => undefined);
  }

  #checkStep(): void {
    const { snapshot } = this;
    const run = this.#run;
    if (this.#awaitsConsumer && snapshot !== undefined && stableMembers(snapshot) !== undefined) {
      this.#awaitsConsumer = false;
      this.#tools.startTraffic();
    }
    const completed = snapshot && run?.update(snapshot, this.#deps.embeddedCluster()?.events.events ?? []);
    if (completed && run && run.currentStep === undefined)
      void this.#deps.globalState.update(doneKey, [...new Set([...this.#doneIds, run.lesson.id])]);
    this.#fireChange();
  }

  #fireChange(): void {
    this.#changed.fire();
  }
}
