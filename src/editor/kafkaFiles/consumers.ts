/**
 * Starts and stops the consumers of CONSUMER blocks, and shows each consumer's messages in its own document.
 * A consumer stops when its connection closes.
 */
import * as vscode from 'vscode';
import type { Consumption } from '../../client/clusterService.ts';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import { explainDeniedTopics } from '../../client/explainDeniedTopics.ts';
import type { RecordDecoder } from '../../client/formats/recordDecoder.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import type { TopicChoices } from '../../client/schemas/topicChoices.ts';
import { type ConsumerPlan, planConsumer } from '../../formats/kafkaFile/plan.ts';
import type { ConsumerBlock } from '../../formats/kafkaFile/syntax.ts';
import type { RunVariables, VariableScope } from '../../formats/kafkaFile/variables/scope.ts';
import type { Activities } from '../../services/clusters/live/activities.ts';
import { awaitConsumerTopic } from '../../services/run/awaitConsumerTopic.ts';
import {
  describeConsumer,
  joinsGroup,
  toConsumeOptions,
  usesManualAssignment,
} from '../../services/run/consumeOptions.ts';
import { createBlockDecoder } from '../../services/run/consumerChoices.ts';
import { checkPartitionsExist } from '../../services/run/preconditions.ts';
import { describeKafkaError } from '../../services/savedClusters/failure.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import { type BlockReference, blockId } from '../common/blocks.ts';
import { type OpenBlock, openBlock } from '../common/openBlock.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { showNotice } from '../common/showNotice.ts';
import { windowZones } from '../common/timeZone.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { getFileAccess } from '../schemas/encoders.ts';
import { confirmSideEffect } from './confirmSideEffect.ts';
import type { ConsumerOutput, ConsumerOutputs } from './consumerOutput.ts';
import type { BlockDependencies } from './dependencies.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import type { BlockCluster, FailureNotifier } from './failureNotifier.ts';
import type { ConsumerState } from './lenses.ts';

interface RunningConsumer extends BlockCluster {
  readonly reference: BlockReference;
  readonly output: ConsumerOutput;
  readonly topic: string;
  readonly state: ConsumerState;
  readonly consumption: Consumption | undefined;
}

interface TopicLookup {
  readonly exists: boolean;
  /** False if the cluster did not respond, so that `exists` comes from older metadata, or from none. */
  readonly isCurrent: boolean;
}

export class Consumers implements vscode.Disposable {
  readonly #topics: KnownTopics;
  readonly #environments: WorkspaceEnvironments;
  readonly #failures: FailureNotifier;
  readonly #activities: Activities;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #running = new Map<string, RunningConsumer>();
  readonly #outputs: ConsumerOutputs;
  readonly #lastOutputs = new Map<string, ConsumerOutput>();

  /** Fires when the state of any consumer changes. */
  readonly onDidChange = this.#changed.event;

  constructor(
    { topics, activities }: BlockDependencies,
    environments: WorkspaceEnvironments,
    failures: FailureNotifier,
    outputs: ConsumerOutputs,
  ) {
    this.#outputs = outputs;
    this.#environments = environments;
    this.#topics = topics;
    this.#failures = failures;
    this.#activities = activities;
  }

  state(reference: BlockReference): ConsumerState {
    return this.#running.get(blockId(reference))?.state ?? 'stopped';
  }

  /** Starts the block's consumer and shows its output. Shows errors to the user instead of rejecting. */
  async start(cluster: CommandCluster, reference: BlockReference): Promise<void> {
    const openedBlock = await openBlock(reference, 'consumer');
    if (openedBlock === undefined || (await this.#createPlan(openedBlock)) === undefined) return;
    const connection = await cluster.connect();
    const scope =
      connection && (await this.#environments.createScope(openedBlock, connection.service.profile));
    const plan = scope && (await this.#createPlan(openedBlock, scope));
    if (plan === undefined || connection === undefined || this.#running.has(blockId(reference))) {
      return;
    }
    const isCurrent = await this.#topics.refresh(true);
    connection.signal.throwIfAborted();
    const topic = this.#topics.topic(plan.topic.text);
    const partitionError = checkPartitionsExist(plan.partitions, topic, vscode.l10n);
    if (partitionError !== undefined) {
      void showNotice('error', partitionError);
      return;
    }
    if (!(await confirmJoin(plan, connection))) return;
    connection.signal.throwIfAborted();
    if (this.#running.has(blockId(reference))) return;
    connection.signal.addEventListener('abort', this.#endAll);
    await this.#run(
      reference,
      plan,
      { cluster, connection },
      { exists: topic !== undefined, isCurrent },
      scope?.variables,
    );
  }

  /** Stops the block's consumer, even if it is still starting. A group member leaves its group. */
  async stop(reference: BlockReference): Promise<void> {
    const running = this.#running.get(blockId(reference));
    if (running === undefined)
      return void showNotice('info', vscode.l10n.t('This block has no running consumer.'));
    if (running.state === 'stopping') return;
    this.#track({ ...running, state: 'stopping' });
    await running.consumption?.close().catch(() => undefined);
    this.#finish(running, vscode.l10n.t('Stopped. Messages received: {0}.', running.output.receivedCount));
  }

  /** Reveals the output of the block's consumer. */
  async show(reference: BlockReference): Promise<void> {
    await this.#lastOutputs.get(blockId(reference))?.show();
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#running.values()].map(({ reference }) => this.stop(reference)));
  }

  dispose(): void {
    void this.stopAll();
    this.#changed.dispose();
  }

  async #createPlan(
    openedBlock: OpenBlock<ConsumerBlock>,
    scope?: VariableScope,
  ): Promise<ConsumerPlan | undefined> {
    const result = planConsumer(openedBlock.block, scope);
    if ('plan' in result) return result.plan;
    void this.#failures.showProblem(result.error, openedBlock);
    return undefined;
  }

  async #run(
    reference: BlockReference,
    plan: ConsumerPlan,
    { cluster, connection }: BlockCluster,
    lookup: TopicLookup,
    variables: RunVariables | undefined,
  ): Promise<void> {
    const { service } = connection;
    const topic = plan.topic.text;
    const output = this.#getOutput(plan);
    const starting: RunningConsumer = {
      reference,
      cluster,
      connection,
      output,
      topic,
      state: 'starting',
      consumption: undefined,
    };
    this.#track(starting);
    this.#lastOutputs.set(blockId(reference), output);
    const workspaceChoices = await readWorkspaceSchemaChoices();
    const decoder = createConsumerDecoder(
      plan,
      vscode.Uri.parse(reference.uri),
      workspaceChoices,
      connection.registry,
    );
    output.startRun(
      { ...plan, decoder, variables, zone: windowZones.getShownZone() },
      describeConsumer(plan, service.profile.name, vscode.l10n),
    );
    for (const problem of workspaceChoices.problems) output.appendLine(problem);
    await output.show();
    const effectivePlan = lookup.exists ? plan : await this.#awaitTopic(starting, plan, lookup.isCurrent);
    const isStillStarting = (): boolean => this.#running.get(blockId(reference)) === starting;
    if (effectivePlan === undefined || !isStillStarting()) return;
    let hasStarted = false;
    // An attempt that was stopped while it connected must not affect the block's next consumer.
    const isAbandoned = (): boolean => !hasStarted && !isStillStarting();
    try {
      const offsets = usesManualAssignment(effectivePlan) ? await service.offsets([topic]) : [];
      const consumption = await service.consume(toConsumeOptions(effectivePlan, offsets), {
        onRecord: (record) => {
          if (!isAbandoned()) output.appendRecord(record);
        },
        onError: (error) => {
          if (isAbandoned()) return;
          // After a cluster restart, the same IDs may refer to different schemas.
          decoder.forgetSchemas();
          this.#onError(reference, error);
        },
      });
      hasStarted = isStillStarting();
      if (hasStarted) {
        this.#track({ ...starting, state: 'running', consumption });
      } else {
        await consumption.close();
      }
    } catch (error) {
      // The block may have a new consumer by now.
      if (!isStillStarting()) return;
      const failure = toKafkaError(error);
      this.#finish(starting, vscode.l10n.t('Could not start: {0}', failure.message));
      void this.#failures.showError(starting, failure, topic, () => restart(starting));
    }
  }

  /** Waits until the cluster has the topic. Returns undefined if the consumer stops in the meantime. */
  async #awaitTopic(
    starting: RunningConsumer,
    plan: ConsumerPlan,
    isKnownMissing: boolean,
  ): Promise<ConsumerPlan | undefined> {
    const { reference, connection, output, topic: name } = starting;
    if (this.#running.get(blockId(reference)) !== starting) return undefined;
    const waiting: RunningConsumer = { ...starting, state: 'running' };
    this.#track(waiting);
    const isStillWaiting = (): boolean => this.#running.get(blockId(reference)) === waiting;
    const result = await awaitConsumerTopic(connection.service, plan, {
      isKnownMissing,
      shouldWait: isStillWaiting,
      onMissing: () => this.#reportMissingTopic(waiting),
      onError: (error) => output.appendLine(describeRetry(toKafkaError(error))),
      l10n: vscode.l10n,
    });
    if (result === undefined) return undefined;
    if ('failure' in result) {
      this.#finish(waiting, result.failure);
      return undefined;
    }
    if (result.isNew) output.appendLine(vscode.l10n.t('The topic "{0}" has been created.', name));
    this.#track(starting);
    return result.plan;
  }

  /** Stops the consumer if the topic is only hidden, because a permission is missing. */
  async #reportMissingTopic(waiting: RunningConsumer): Promise<void> {
    const { reference, connection, output, topic: name } = waiting;
    // After a connection error, the consumer waits for the cluster to recover.
    const denial = await explainDeniedTopics(connection.service, [name], vscode.l10n).catch(() => undefined);
    if (this.#running.get(blockId(reference)) !== waiting) return;
    if (denial !== undefined) {
      this.#finish(waiting, denial);
      return;
    }
    const message = vscode.l10n.t(
      'The topic "{0}" does not exist. The consumer starts as soon as it is created.',
      name,
    );
    output.appendLine(message);
    void this.#failures.offerToCreateTopic(waiting, message, name);
  }

  #onError(reference: BlockReference, error: KafkaError): void {
    const running = this.#running.get(blockId(reference));
    if (running === undefined) {
      return;
    }
    if (error.retriable || error.name === 'OFFSET_OUT_OF_RANGE') {
      running.output.appendLine(describeRetry(error));
      return;
    }
    const failure = describeKafkaError(error, running.topic, vscode.l10n);
    this.#finish(running, failure.message);
    void running.consumption?.close().catch(() => undefined);
    void this.#failures.show(running, failure, running.topic, () => restart(running));
  }

  /**
   * Returns the output document for a consumer. Each group or topic has one document, which remains after the
   * consumer stops. If another consumer is using that document, a second document is created with a number in
   * its name.
   */
  #getOutput(plan: ConsumerPlan): ConsumerOutput {
    const name =
      plan.group === undefined
        ? vscode.l10n.t('consumer for {0}', plan.topic.text)
        : vscode.l10n.t('consumer {0}', plan.group);
    const outputsInUse = new Set([...this.#running.values()].map(({ output }) => output));
    let output = this.#outputs.getOrCreate(name, plan);
    for (let number = 2; outputsInUse.has(output); number += 1) {
      output = this.#outputs.getOrCreate(`${name} (${number})`, plan);
    }
    return output;
  }

  /** Runs when the connection ends. A signal calls the same listener only once. */
  readonly #endAll = (): void => {
    for (const running of [...this.#running.values()]) {
      this.#finish(
        running,
        vscode.l10n.t('The cluster stopped. Messages received: {0}.', running.output.receivedCount),
      );
      void running.consumption?.close().catch(() => undefined);
    }
  };

  #track(running: RunningConsumer): void {
    const { reference, topic } = running;
    this.#running.set(blockId(reference), running);
    this.#activities.add(activityId(reference), { kind: 'consumer', topic }, () => void this.stop(reference));
    this.#changed.fire();
  }

  #finish({ reference, output }: RunningConsumer, statusLine: string): void {
    if (this.#running.delete(blockId(reference))) {
      this.#activities.remove(activityId(reference));
      output.appendLine(statusLine);
      this.#changed.fire();
    }
  }
}

async function confirmJoin(plan: ConsumerPlan, { service }: CommandConnection): Promise<boolean> {
  const { group, topic } = plan;
  if (group === undefined || !joinsGroup(plan)) return true;
  return await confirmSideEffect(vsCodeDialogs, service, { kind: 'useGroup', topic: topic.text, group });
}

function restart({ cluster, reference }: RunningConsumer): void {
  void cluster.runCommand('eddy.kafkaFile.startConsumer', reference);
}

function describeRetry({ name, message }: KafkaError): string {
  return vscode.l10n.t('{0}: {1}. Retrying…', name, message.replace(/\.$/, ''));
}

function activityId(reference: BlockReference): string {
  return `consumer ${blockId(reference)}`;
}

/** @param file The `.kafka` file. Schema paths are relative to it. */
function createConsumerDecoder(
  plan: ConsumerPlan,
  file: vscode.Uri,
  workspaceChoices: TopicChoices,
  registry: RegistryService | undefined,
): RecordDecoder {
  const context = { ...getFileAccess(file), choices: workspaceChoices, registry, l10n: vscode.l10n };
  return createBlockDecoder(plan, context, true);
}
