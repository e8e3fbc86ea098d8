/**
 * The lessons as they are taken: keeps the open one up to date with the live cluster, and carries out its
 * buttons. It knows no VS Code.
 */

import type { Disposable } from '../base/disposable.ts';
import { Emitter } from '../base/emitter.ts';
import type { Localizer } from '../base/localizer.ts';
import { isPracticeClientId } from '../client/consume/practiceConsumer.ts';
import { toKafkaError } from '../client/errors.ts';
import type { LiveCluster } from '../clusters/live/liveCluster.ts';
import type { DashboardViewState } from '../dashboard/dashboardViewState.ts';
import type { WorkspaceState } from '../dashboard/messages/savedFilters.ts';
import type { LearnRequest } from './learnProtocol.ts';
import { type Act, type Facts, type Lesson, learnGroup, learnTopic } from './lesson.ts';
import { LessonRun } from './lessonRun.ts';
import { LessonTools, type ToolDependencies } from './lessonTools.ts';
import { type Obstacle, obstacleIn } from './obstacles.ts';
import { WrittenMessages } from './writtenMessages.ts';

export interface LearningDependencies extends ToolDependencies {
  readonly live: Pick<LiveCluster, 'cluster' | 'reading' | 'now' | 'watch' | 'onDidChange'>;
  readonly lessons: readonly Lesson[];
  /** Of the person: which lessons are done. */
  readonly memory: WorkspaceState;
  /** Of the workspace: the topics that lessons have made on its cluster. */
  readonly workspace: WorkspaceState;
  readonly l10n: Localizer;
  readonly shown: Readonly<DashboardViewState>;
  now(): number;
}

type Pressed = Extract<LearnRequest, { readonly type: 'press' }>['button'];

const doneKey = 'eddy.learn.done';
const topicsKey = 'eddy.learn.topics';
/** Milliseconds. */
const lookEvery = 1_000;
const trafficUnseen = 60_000;

export class Learning {
  readonly lessons: readonly Lesson[];
  readonly #to: LearningDependencies;
  readonly #tools: LessonTools;
  readonly #written = new WrittenMessages();
  readonly #changed = new Emitter();
  readonly onDidChange = this.#changed.event;
  readonly #listening: Disposable;
  /** The last that begins or ends a lesson: the next waits for it. */
  #turn: Promise<void> = Promise.resolve();
  #run: LessonRun | undefined;
  #failure: string | undefined;
  #isVisible = false;
  #seenAt = 0;
  /** Nobody has seen the lesson for a while. */
  #isTrafficPaused = false;
  #watching: Disposable | undefined;
  #endLooks: (() => void) | undefined;

  constructor(dependencies: LearningDependencies) {
    this.#to = dependencies;
    this.lessons = dependencies.lessons;
    this.#tools = new LessonTools(dependencies);
    this.#listening = dependencies.live.onDidChange(() => this.#tell());
  }

  /** The open lesson. */
  get run(): LessonRun | undefined {
    return this.#run;
  }

  /** Why the last button did not do what it says. */
  get failure(): string | undefined {
    return this.#failure;
  }

  /** The cluster as it is now; undefined while the embedded one does not run, or was not read yet. */
  get facts(): Facts | undefined {
    const own = this.#to.own();
    const { reading } = this.#to.live;
    if (own === undefined || reading === undefined) return undefined;
    return {
      at: this.#to.now(),
      reading,
      nodes: own.nodes,
      consumers: this.#to.practice.listConsumers(learnGroup),
      clients: own.clients.filter((id) => !isOwnClient(id)),
      written: this.#written.all,
      shown: { ...this.#to.shown },
    };
  }

  /** What keeps the open lesson, or any, from going on. */
  get obstacle(): Obstacle | undefined {
    return obstacleIn(this.facts, this.#run?.lesson, this.#to.l10n);
  }

  isDone({ id }: Lesson): boolean {
    return this.#doneIds.includes(id);
  }

  /** Topics that lessons have made and that are still there. */
  get topics(): readonly string[] {
    const there = this.#to.live.cluster?.topics.map(({ name }) => name) ?? [];
    return [...new Set([learnTopic, ...listIn(this.#to.workspace, topicsKey)])].filter((name) =>
      there.includes(name),
    );
  }

  setVisible(visible: boolean): void {
    this.#isVisible = visible;
    this.#attend();
  }

  /** Begins a lesson, from its first step, and the cluster before where it does not run. */
  async open(lesson: Lesson): Promise<void> {
    await this.#inTurn(() => this.#open(lesson));
  }

  /** Back to the list. What was done to brokers stays, and the list says so. */
  async close(): Promise<void> {
    await this.#inTurn(() => this.#close());
  }

  /** Carries out what a button says. */
  async press(button: Pressed): Promise<void> {
    const act = this.#actOf(button);
    if (act === undefined) return;
    if (button === 'step') this.#run?.pressed(this.#to.now());
    await this.#carryOut(() => act.run(this.#tools));
    this.#look();
  }

  /** All that lessons have made on the cluster. */
  async remove(): Promise<void> {
    await this.#inTurn(async () => {
      await this.#close();
      await this.#carryOut(async () => {
        await this.#tools.remove(this.topics);
        await this.#to.workspace.update(topicsKey, undefined);
      });
    });
  }

  dispose(): void {
    this.#listening.dispose();
    this.#changed.dispose();
    void this.close();
  }

  #inTurn(task: () => Promise<void>): Promise<void> {
    const done = this.#turn.then(task);
    this.#turn = done.catch(() => undefined); // The caller hears of it.
    return done;
  }

  async #open(lesson: Lesson): Promise<void> {
    await this.#close();
    await this.#carryOut(async () => {
      if (this.#to.own() === undefined) await this.#tools.startCluster();
      await this.#to.live.now();
      if (lesson.usesTopic && !this.topics.includes(learnTopic)) await this.#tools.createTopic();
      if (lesson.hasTraffic) this.#tools.letArrive();
      await lesson.begin?.(this.#tools);
      const connection = this.#to.connection();
      if (lesson.readsMessages && connection) await this.#written.start(connection.service);
      await this.#to.live.now();
      const { facts } = this;
      if (facts !== undefined) this.#run = new LessonRun(lesson, facts);
    });
    if (this.#run === undefined) await this.#endMessages();
    this.#attend();
  }

  async #close(): Promise<void> {
    this.#run = undefined;
    this.#isTrafficPaused = false;
    this.#failure = undefined;
    this.#attend();
    await this.#endMessages();
    this.#tell();
  }

  async #endMessages(): Promise<void> {
    await Promise.all([this.#tools.stopTraffic(), this.#written.stop()]);
  }

  #actOf(button: Pressed): Act | undefined {
    const run = this.#run;
    switch (button) {
      case 'step':
        return run?.open?.act;
      case 'undo':
        return run?.check.kind === 'offTrack' ? run.check.undo : undefined;
      case 'why':
        return run?.lesson.why.act;
      case 'notice':
        return this.obstacle?.act;
    }
  }

  get #doneIds(): readonly string[] {
    return listIn(this.#to.memory, doneKey);
  }

  async #carryOut(task: () => unknown): Promise<void> {
    this.#failure = undefined;
    try {
      await task();
    } catch (error) {
      const { name, message } = toKafkaError(error);
      this.#failure = `${name}: ${message}`;
    }
    this.#tell();
  }

  /** The cluster is asked only while somebody sees the answer. */
  #attend(): void {
    const isOpen = this.#run !== undefined;
    if (isOpen) this.#endLooks ??= this.#to.every(lookEvery, () => this.#tick());
    else this.#endLooks = void this.#endLooks?.();
    if (this.#isVisible) {
      this.#watching ??= this.#to.live.watch((topics) => topics.filter(({ name }) => name === learnTopic));
    } else this.#watching = void this.#watching?.dispose();
  }

  #tick(): void {
    const now = this.#to.now();
    if (this.#isVisible || this.#to.shown.view !== undefined) {
      this.#seenAt = now;
      if (this.#isTrafficPaused) this.#tools.letArrive();
      this.#isTrafficPaused = false;
    } else if (this.#tools.hasTraffic && now - this.#seenAt > trafficUnseen) {
      this.#isTrafficPaused = true;
      void this.#tools.stopTraffic();
    }
    if (!this.#isVisible) return;
    if (this.#run?.lesson.killsBrokers) void this.#to.own()?.refreshNodes();
    this.#look();
  }

  #look(): void {
    const { facts } = this;
    const run = this.#run;
    const seen = facts && run?.look(facts, this.#to.own()?.events.events ?? []);
    if (seen?.created !== undefined) this.#remember(this.#to.workspace, topicsKey, seen.created);
    if (seen && run && run.open === undefined) this.#remember(this.#to.memory, doneKey, run.lesson.id);
    this.#tell();
  }

  #remember(memory: WorkspaceState, key: string, item: string): void {
    void memory.update(key, [...new Set([...listIn(memory, key), item])]);
  }

  #tell(): void {
    this.#changed.fire();
  }
}

/** Of the explorer and its practice consumers. */
function isOwnClient(id: string): boolean {
  return id === 'eddy' || id.startsWith('eddy-') || isPracticeClientId(id);
}

function listIn(memory: WorkspaceState, key: string): readonly string[] {
  const stored = memory.get(key);
  return Array.isArray(stored) ? stored.filter((one) => typeof one === 'string') : [];
}
