/**
 * Runs PRODUCER blocks once, several times or on a schedule, and tracks the state of each block. A schedule
 * stops when its connection closes.
 */

import { posix } from 'node:path';
import * as vscode from 'vscode';
import { every } from '../../base/async/every.ts';
import { appendClusterName, prefixClusterName } from '../../client/clusterName.ts';
import { PublishSchedule, type ScheduledSend } from '../../client/produce/publishSchedule.ts';
import { findAccidentalContent } from '../../formats/kafkaFile/findProblems.ts';
import { plainText } from '../../formats/kafkaFile/formats.ts';
import { planProducer } from '../../formats/kafkaFile/plan.ts';
import { findProperty, type ProducerBlock } from '../../formats/kafkaFile/syntax.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import type { Activities } from '../../services/clusters/live/activities.ts';
import { describeMisspeltTopic } from '../../services/run/describeMisspeltTopic.ts';
import { localizeProblem } from '../../services/run/formatRecord.ts';
import { checkClusterGuard } from '../../services/run/preconditions.ts';
import {
  type BlockPublishResult,
  type PreparedProducer,
  type PublishFailure,
  type PublishOptions,
  prepareProducer,
} from '../../services/run/publishBlock.ts';
import { summarizeSent } from '../../services/run/sentSummary.ts';
import { createCountReporter } from '../../views/dashboard/host/progress.ts';
import { confirmMany } from '../../views/dashboard/publish/confirmMany.ts';
import type { PublishHistory } from '../../views/dashboard/publish/publishHistory.ts';
import { checkWritable } from '../commands/checkWritable.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import { type BlockReference, blockId } from '../common/blocks.ts';
import { type OpenBlock, openBlock, revealProblem } from '../common/openBlock.ts';
import { withProgress, withStatusProgress } from '../common/progress.ts';
import { showNotice } from '../common/showNotice.ts';
import { windowZones } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { createProducingContext } from '../schemas/encoders.ts';
import { BlockHistoryEntry } from './blockHistoryEntry.ts';
import { checkProducerTopic } from './checkProducerTopic.ts';
import { confirmSideEffect } from './confirmSideEffect.ts';
import type { ConsumerOutput, ConsumerOutputs } from './consumerOutput.ts';
import type { BlockDependencies } from './dependencies.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import type { BlockCluster, FailureNotifier } from './failureNotifier.ts';
import { idleProducerState, type ProducerState } from './lenses.ts';
import { formatPublishedMessages, messagesStartFor } from './publishedMessages.ts';

interface RunningSchedule {
  readonly reference: BlockReference;
  readonly scheduler: PublishSchedule;
  readonly topic: string;
  readonly entry: BlockHistoryEntry;
}

/** A block that has passed its checks and has a connection. */
interface PreparedBlock extends PreparedProducer, BlockCluster {
  readonly openedBlock: OpenBlock<ProducerBlock>;
  readonly entry: BlockHistoryEntry;
}

export class Producers implements vscode.Disposable {
  readonly #topics: KnownTopics;
  readonly #environments: WorkspaceEnvironments;
  readonly #activities: Activities;
  readonly #history: PublishHistory;
  readonly #failures: FailureNotifier;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #states = new Map<string, ProducerState>();
  readonly #schedules = new Map<string, RunningSchedule>();
  /** A schedule sends one prepared block repeatedly, and shows only its first warning. */
  readonly #warnedBlocks = new WeakSet<PreparedBlock>();
  /**
   * The log of published messages. It is held in memory, because a VS Code output channel would write the
   * messages to a log file.
   */
  readonly #log: ConsumerOutput;

  /** Fires when the state of any block changes. */
  readonly onDidChange = this.#changed.event;

  constructor(
    dependencies: BlockDependencies,
    environments: WorkspaceEnvironments,
    failures: FailureNotifier,
    outputs: ConsumerOutputs,
  ) {
    this.#topics = dependencies.topics;
    this.#environments = environments;
    this.#activities = dependencies.activities;
    this.#history = dependencies.publishHistory;
    this.#failures = failures;
    this.#log = outputs.getOrCreate(vscode.l10n.t('Published messages'), {
      keyFormat: plainText,
      valueFormat: plainText,
    });
    this.#log.appendLine(
      vscode.l10n.t('Messages published from .kafka files in this window are listed here.'),
    );
  }

  state(reference: BlockReference): ProducerState {
    return this.#states.get(blockId(reference)) ?? idleProducerState;
  }

  /**
   * Publishes the block `times` times. If `times` is a function, it is called to prompt for the number after
   * the block has passed its checks. Shows errors to the user instead of rejecting.
   */
  async produce(
    cluster: CommandCluster,
    reference: BlockReference,
    times: number | (() => Promise<number | undefined>),
  ): Promise<void> {
    const publishAgain = (count: number): void =>
      void cluster.runCommand('eddy.kafkaFile.produce', reference, count);
    const prepared = await this.#prepare(cluster, reference, () =>
      typeof times === 'number'
        ? publishAgain(times)
        : void cluster.runCommand('eddy.kafkaFile.produceMany', reference),
    );
    if (prepared === undefined) return;
    const count = typeof times === 'number' ? times : await times();
    if (count === undefined || !(await confirmBlock(prepared, count))) return;
    prepared.connection.signal.throwIfAborted();
    if (this.state(reference).sending) return;
    const topic = prepared.plan.topic.text;
    this.#updateState(reference, { sending: true, lastResult: undefined, messagesLocation: undefined });
    try {
      const { failure } = await withProgress(
        vscode.l10n.t('Publishing to {0}', describeTarget(prepared)),
        (signal, progress) => {
          const total = count * (prepared.rows?.length ?? 1);
          const onProgress = createCountReporter(progress, total, vsCodeDialogs.l10n);
          return this.#send(reference, prepared, { count, signal, onProgress });
        },
      );
      if (failure !== undefined) {
        void this.#showFailure(failure, prepared, topic, () => publishAgain(count));
        return;
      }
      for (const problem of findAccidentalContent(prepared.openedBlock.block))
        this.#appendLog(`${topic}: ${localizeProblem(problem, vscode.l10n)}`);
    } finally {
      prepared.entry.finish();
      this.#updateState(reference, { sending: false });
    }
  }

  /**
   * Publishes immediately and then once per interval, until the schedule is stopped or a non-retriable error
   * occurs.
   */
  async startSchedule(cluster: CommandCluster, reference: BlockReference): Promise<void> {
    const openedBlock = await openBlock(reference, 'producer');
    if (openedBlock === undefined) return;
    const hint = vscode.l10n.t('This block has no schedule. Add a line such as "every: 5s".');
    if (findProperty(openedBlock.block, 'every') === undefined) return void showNotice('info', hint);
    const prepared = await this.#prepare(cluster, reference, () => restartSchedule(cluster, reference));
    if (prepared === undefined || !(await confirmBlock(prepared, Number.POSITIVE_INFINITY))) return;
    prepared.connection.signal.throwIfAborted();
    const interval = prepared.plan.intervalMs;
    if (interval === undefined || this.#schedules.has(blockId(reference))) {
      return;
    }
    const scheduler = new PublishSchedule({
      intervalMs: interval,
      // The schedule continues while a broker is down. The log shows the gap.
      maxFailures: Number.POSITIVE_INFINITY,
      send: () => this.#sendScheduled(reference, prepared),
      ended: () => this.#endSchedule(schedule),
      every,
    });
    const topic = prepared.plan.topic.text;
    const schedule: RunningSchedule = { reference, scheduler, topic, entry: prepared.entry };
    this.#schedules.set(blockId(reference), schedule);
    const activity = { kind: 'schedule', topic, interval } as const;
    this.#activities.add(activityId(reference), activity, () => void this.stopSchedule(reference));
    this.#updateState(reference, { scheduledCount: 0 });
    this.#appendLog(
      prepared.rows === undefined
        ? vscode.l10n.t('{0}: started, one message every {1} s', topic, interval / 1000)
        : vscode.l10n.t('{0}: started, all rows every {1} s', topic, interval / 1000),
    );
    scheduler.start();
    await scheduler.idle();
  }

  /** Stops the schedule and waits for the send in progress. */
  async stopSchedule(reference: BlockReference): Promise<void> {
    const schedule = this.#schedules.get(blockId(reference));
    if (schedule === undefined)
      return void showNotice('info', vscode.l10n.t('This block has no running scheduled producer.'));
    schedule.scheduler.stop();
    await schedule.scheduler.idle();
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#schedules.values()].map(({ reference }) => this.stopSchedule(reference)));
  }

  /** Reveals the first line of the message that the user probably did not intend to send. */
  async revealStrayText(reference: BlockReference): Promise<void> {
    const openedBlock = await openBlock(reference, 'producer');
    const problem = openedBlock === undefined ? undefined : findAccidentalContent(openedBlock.block)[0];
    if (openedBlock !== undefined && problem !== undefined) await revealProblem(problem, openedBlock);
  }

  /** Shows the log of the messages published in this session. */
  async showLog(): Promise<void> {
    await this.#log.show();
  }

  dispose(): void {
    for (const schedule of [...this.#schedules.values()]) this.#endSchedule(schedule);
    this.#changed.dispose();
  }

  async #sendScheduled(
    reference: BlockReference,
    prepared: PreparedBlock,
  ): Promise<ScheduledSend | undefined> {
    const { sent, failure } = await this.#send(reference, prepared);
    const { scheduledCount } = this.state(reference);
    if (scheduledCount === undefined) return undefined;
    this.#updateState(reference, { scheduledCount: scheduledCount + sent.count });
    if (failure === undefined) return { error: null };
    if (failure.error?.retriable) return { error: failure.error };
    const retry = (): void => restartSchedule(prepared.cluster, reference);
    void this.#showFailure(failure, prepared, prepared.plan.topic.text, retry);
    return undefined;
  }

  /**
   * Runs all checks that must pass before publishing. If one fails, shows the error and returns undefined.
   */
  async #prepare(
    cluster: CommandCluster,
    reference: BlockReference,
    retry: () => void,
  ): Promise<PreparedBlock | undefined> {
    const openedBlock = await openBlock(reference, 'producer');
    if (openedBlock === undefined) return undefined;
    // Report errors in the text before offering to start a cluster.
    const planResult = planProducer(openedBlock.block);
    if ('error' in planResult) {
      void this.#failures.showProblem(planResult.error, openedBlock);
      return undefined;
    }
    const connection = await cluster.connect();
    if (connection === undefined) return undefined;
    const origin = { cluster, connection };
    connection.signal.addEventListener('abort', this.#reset);
    const { profile } = connection.service;
    // If the block requires another cluster, `createScope` reports the mismatch. Skip the read-only warning
    // then, because making this cluster writable would not help.
    const isForThisCluster = !checkClusterGuard(
      clusterAt(openedBlock.file, openedBlock),
      profile,
      vscode.l10n,
    );
    if (isForThisCluster && !checkWritable({ profile })) return undefined;
    const scope = await this.#environments.createScope(openedBlock, profile);
    if (scope === undefined) return undefined;
    const context = await createProducingContext(connection, openedBlock.document.uri);
    const loading = prepareProducer(openedBlock.block, scope, context);
    const prepared = await withStatusProgress(vscode.l10n.t('Publishing…'), () => loading);
    connection.signal.throwIfAborted();
    if ('failure' in prepared) {
      const topic = planResult.plan.topic.text;
      void this.#showFailure(prepared.failure, { ...origin, openedBlock }, topic, retry);
      return undefined;
    }
    if (!(await checkProducerTopic(this.#topics, this.#failures, origin, prepared.plan, retry)))
      return undefined;
    const topic = prepared.plan.topic.text;
    const isApproved =
      this.#topics.current.includes(topic) ||
      (await confirmSideEffect(vsCodeDialogs, connection.service, { kind: 'createTopic', topic }));
    if (!isApproved) return undefined;
    const entry = new BlockHistoryEntry(
      this.#history,
      prepared,
      posix.basename(openedBlock.document.uri.path),
    );
    return { ...prepared, ...origin, openedBlock, entry };
  }

  async #showFailure(
    failure: PublishFailure,
    origin: BlockCluster & Pick<PreparedBlock, 'openedBlock'>,
    topic: string,
    retry: () => void,
  ): Promise<void> {
    const { message, problem, schema, error } = failure;
    if (problem !== undefined)
      await this.#failures.showProblem(
        { ...problem, template: '{0}', values: [message] },
        origin.openedBlock,
      );
    else if (schema !== undefined) await this.#failures.showSchemaFailure(origin, schema);
    else if (error !== undefined)
      await this.#failures.showError(origin, error, topic, retry, failure.outcomes);
    else if (failure.isCancelled) await showNotice('info', message);
    else await showNotice('error', message);
  }

  /**
   * Publishes, and updates the log and the lens with the messages that were sent, even if a later one failed.
   */
  async #send(
    reference: BlockReference,
    prepared: PreparedBlock,
    options?: PublishOptions,
  ): Promise<BlockPublishResult> {
    const topic = prepared.plan.topic.text;
    const time = prepared.plan.timestamp ?? Date.now();
    const { profile } = prepared.connection.service;
    // For a remote cluster, the prompt has already suggested a similar name.
    const topicNames = profile.isRemote ? [] : this.#topics.current;
    const result = await prepared.entry.publish(options);
    const { sent, failure } = result;
    for (const warning of result.warnings) this.#appendLog(vscode.l10n.t('Warning: {0}', warning));
    if (sent.count > 0) {
      const lastResult = summarizeSent(sent, vscode.l10n);
      if (!prepared.connection.signal.aborted)
        this.#updateState(reference, {
          lastResult: prefixClusterName(lastResult, profile),
          messagesLocation: { topic, ...messagesStartFor(sent, time) },
        });
      const heading = vscode.l10n.t('{0} on {1}: {2}', topic, profile.name, lastResult);
      this.#appendLog(
        `${heading}\n${formatPublishedMessages(result, windowZones.getShownZone(), vscode.l10n)}`,
      );
      const warning = describeMisspeltTopic(topic, topicNames, vscode.l10n) ?? result.warnings[0];
      if (warning !== undefined && !this.#warnedBlocks.has(prepared)) {
        this.#warnedBlocks.add(prepared);
        void showNotice('warning', warning);
      }
      if (!this.#topics.current.includes(topic)) void this.#topics.refresh(true);
    }
    if (failure !== undefined) this.#appendLog(vscode.l10n.t('{0} failed: {1}', topic, failure.message));
    return result;
  }

  #endSchedule(schedule: RunningSchedule): void {
    const { reference, scheduler, topic } = schedule;
    // A connection change removes a schedule immediately, so the block may have a new schedule by the time
    // the last send finishes. Do not remove the new schedule.
    if (this.#schedules.get(blockId(reference)) !== schedule) return;
    this.#schedules.delete(blockId(reference));
    scheduler.stop();
    schedule.entry.finish();
    this.#activities.remove(activityId(reference));
    const { scheduledCount } = this.state(reference);
    this.#updateState(reference, { scheduledCount: undefined });
    this.#appendLog(vscode.l10n.t('{0}: stopped, {1} sent', topic, scheduledCount ?? 0));
  }

  /** Runs when the connection ends. A signal calls the same listener only once. */
  readonly #reset = (): void => {
    for (const schedule of [...this.#schedules.values()]) this.#endSchedule(schedule);
    this.#states.clear();
    this.#changed.fire();
  };

  #updateState(reference: BlockReference, change: Partial<ProducerState>): void {
    this.#states.set(blockId(reference), { ...this.state(reference), ...change });
    this.#changed.fire();
  }

  #appendLog(text: string): void {
    // The line can stay visible for days.
    this.#log.appendLine(`${vsCodeDialogs.l10n.dateTime(Date.now())}  ${text}`);
  }
}

function restartSchedule(cluster: CommandCluster, reference: BlockReference): void {
  void cluster.runCommand('eddy.kafkaFile.startSchedule', reference);
}

function activityId(reference: BlockReference): string {
  return `producer ${blockId(reference)}`;
}

function describeTarget({ connection, plan }: PreparedBlock): string {
  return appendClusterName(plan.topic.text, connection.service.profile, vscode.l10n);
}

function confirmBlock({ connection, plan, rows }: PreparedBlock, times: number): Promise<boolean> {
  return confirmMany(vsCodeDialogs, connection.service.profile, plan.topic.text, times * (rows?.length ?? 1));
}
