/** Drives the lessons on a stored cluster of its own, with the same parts as the editor. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Emitter } from '../../../../src/base/async/emitter.ts';
import { every } from '../../../../src/base/async/every.ts';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { startPracticeConsumer } from '../../../../src/client/consume/practiceConsumer.ts';
import { EmbeddedCluster } from '../../../../src/services/clusters/embedded/embeddedCluster.ts';
import { hasRunningMajority } from '../../../../src/services/clusters/embedded/majority.ts';
import { Activities } from '../../../../src/services/clusters/live/activities.ts';
import { LiveCluster } from '../../../../src/services/clusters/live/liveCluster.ts';
import { DashboardViewState } from '../../../../src/views/dashboard/dashboardViewState.ts';
import { PracticePool } from '../../../../src/views/dashboard/groups/practicePool.ts';
import type { ConfirmOptions } from '../../../../src/views/dashboard/host/dashboardHost.ts';
import { learnGroup, learnTopic } from '../../../../src/views/learn/lesson.ts';
import { LessonController } from '../../../../src/views/learn/lessonController.ts';
import { allLessons } from '../../../../src/views/learn/lessons.ts';
import { eventually } from '../../../conformance/support.ts';
import { ScriptedHost } from '../../../unit/views/dashboard/host/scriptedHost.ts';
import { lenientRules } from '../../../unit/views/learn/lessonFixtures.ts';
import { createInlineWorker } from '../../services/clusters/embedded/testWindow.ts';

const stepTimeoutMs = 60_000;
const checkIntervalMs = 1_000;

export class Learner {
  readonly service: ClusterClient;
  readonly practice: PracticePool;
  readonly controller: LessonController;
  readonly shown = new DashboardViewState();
  readonly confirmations: ConfirmOptions[] = [];
  /** The user's response to each confirmation. */
  confirms = false;
  /** False while the user has selected another cluster. */
  isEmbeddedSelected = true;
  /** Replaces the prompts of Create Topic. It returns the name of the topic that the user has created. */
  promptForTopic = async (name: string): Promise<string | undefined> => {
    assert.ok(this.isEmbeddedSelected);
    await this.service.createTopic({ name, partitions: 1, replicationFactor: 1 });
    return name;
  };
  readonly #embedded: EmbeddedCluster;
  readonly #directory: string;
  readonly #live: LiveCluster;
  #tickCount = 0;

  static async start(): Promise<Learner> {
    const statusChanged = new Emitter();
    const embedded = new EmbeddedCluster(
      createInlineWorker,
      () => statusChanged.fire(),
      () => {},
    );
    const directory = mkdtempSync(join(tmpdir(), 'eddy-lessons-'));
    const { kind } = await embedded.start({
      ports: [0, 0, 0],
      autoCreateTopics: true,
      fastRejoin: true,
      processLookup: false,
      defaultPartitions: 3,
      defaultReplicationFactor: 3,
      memoryLimitMebibytes: 64,
      storage: { directory, flush: 'os' },
      topics: [],
    });
    assert.equal(kind, 'running');
    return new Learner(embedded, statusChanged, directory);
  }

  private constructor(embedded: EmbeddedCluster, statusChanged: Emitter, directory: string) {
    this.#directory = directory;
    this.#embedded = embedded;
    this.service = new ClusterClient({
      profile: { id: 'embedded', name: 'lessons', bootstrapServers: embedded.bootstrapServers },
      hasMajority: () => hasRunningMajority(embedded.control?.nodes ?? []),
    });
    const connection = { service: this.service, startPracticeConsumer };
    this.#live = new LiveCluster({
      current: connection,
      remote: undefined,
      get control() {
        return embedded.control;
      },
      onDidChange: new Emitter().event,
      onDidChangeStatus: statusChanged.event,
    });
    const activities = new Activities();
    const storage = new ScriptedHost().state;
    this.practice = new PracticePool(activities, this.#live);
    this.controller = new LessonController({
      live: this.#live,
      practice: this.practice,
      activities,
      every: (intervalMs, tick) =>
        every(intervalMs, () => {
          tick();
          if (intervalMs === checkIntervalMs) this.#tickCount++;
        }),
      topicsChanged: () => this.#live.refresh(),
      l10n: englishLocalizer,
      lessons: allLessons(englishLocalizer, lenientRules),
      globalState: storage,
      workspaceState: storage,
      confirm: async (options) => {
        this.confirmations.push(options);
        return this.confirms ? options.actions[0] : undefined;
      },
      connection: () => (this.isEmbeddedSelected ? connection : undefined),
      embeddedCluster: () => (this.isEmbeddedSelected ? embedded.control : undefined),
      startCluster: async () => {
        this.isEmbeddedSelected = true;
      },
      shown: this.shown,
      show: async ({ view, topic }) => Object.assign(this.shown, { view, topic }),
      runCommand: async (id, name) => id === 'eddy.topic.create' && this.promptForTopic(String(name)),
      now: Date.now,
    });
    this.controller.setVisible(true);
  }

  async open(id: string): Promise<void> {
    await this.controller.open(this.controller.lessons.find((lesson) => lesson.id === id) ?? assert.fail(id));
    assert.equal(this.controller.failure, undefined);
    assert.equal(this.controller.run?.lesson.id, id);
  }

  /** Waits for the step's button, presses it, and returns the numbers that the pattern captures. */
  async press(label: RegExp): Promise<readonly number[]> {
    const readLabel = () => this.controller.run?.currentStep?.action?.label ?? '';
    await this.waitFor(`the button ${label}`, () => label.test(readLabel()));
    const numbers = captureNumbers(readLabel(), label);
    await this.controller.press('step');
    assert.equal(this.controller.failure, undefined);
    return numbers;
  }

  /** Waits for the result of a step, counted from 1, and returns the numbers that the pattern captures. */
  async result(step: number, pattern: RegExp): Promise<readonly number[]> {
    const readResult = () => this.controller.run?.done[step - 1]?.result ?? '';
    await this.waitFor(`the result ${pattern}`, () => readResult() !== '');
    return captureNumbers(readResult(), pattern);
  }

  async waitFor(description: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    try {
      await eventually(description, async () => (await isMet()) || undefined, stepTimeoutMs);
    } catch (cause) {
      const { run } = this.controller;
      throw new Error(`${description}: ${JSON.stringify([run?.done, run?.currentStep, run?.status])}`, {
        cause,
      });
    }
  }

  /** A role returns only to its preferred broker, and could otherwise move during the kill. */
  async waitForPreferredLeaders(): Promise<void> {
    await this.waitFor('the preferred leaders', async () => {
      const partitions = (await this.service.metadata()).topics.flatMap((topic) => topic.partitions);
      return partitions.every(
        ({ leader, replicas, isr }) => leader === replicas[0] && isr.length === replicas.length,
      );
    });
    await this.#live.refresh();
    const tickCount = this.#tickCount;
    await this.waitFor('the next check', () => this.#tickCount > tickCount);
  }

  async readPartitions() {
    const { topics } = await this.service.metadata();
    return topics.find(({ name }) => name === learnTopic)?.partitions ?? [];
  }

  async readEndOffsets(): Promise<readonly number[]> {
    const offsets = await this.service.offsets([learnTopic]);
    return offsets.toSorted((a, b) => a.partition - b.partition).map(({ high }) => high);
  }

  readGroup() {
    return this.service.describeGroup(learnGroup);
  }

  async stop(): Promise<void> {
    await this.controller.close();
    this.controller.dispose();
    this.#live.dispose();
    await this.practice.switchCluster(undefined);
    await this.service.close();
    await this.#embedded.stopWhenIdle();
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

function captureNumbers(text: string, pattern: RegExp): readonly number[] {
  const match = pattern.exec(text) ?? assert.fail(`"${text}" does not match ${pattern}`);
  return match.slice(1).map(Number);
}
