/**
 * Shows errors from `.kafka` files with a button that helps to fix them, such as Create Topic or Go to Line.
 * `describeKafkaError` provides the texts for Kafka errors.
 */

import * as vscode from 'vscode';
import { appendClusterName } from '../../client/clusterName.ts';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import type { EncoderFailure } from '../../client/schemas/encoder.ts';
import type { KafkaFileBlock, KafkaFileProblem } from '../../formats/kafkaFile/syntax.ts';
import { findDeclaredValues } from '../../services/project/topicDeclaration.ts';
import { localizeProblem } from '../../services/run/formatRecord.ts';
import { type ClusterFailure, describeKafkaError } from '../../services/savedClusters/failure.ts';
import { readEditedFile } from '../clusters/projectFile.ts';
import type { CommandCluster, CommandConnection } from '../commands/commandCluster.ts';
import { runCommand } from '../commands/runCommand.ts';
import { type OpenBlock, revealProblem } from '../common/openBlock.ts';
import { showNotice } from '../common/showNotice.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { registerSchemaCommand, registerSchemaTitle } from '../schemas/encoders.ts';

/** The cluster on which a block ran. The buttons of its notifications act on that cluster. */
export interface BlockCluster {
  readonly cluster: CommandCluster;
  readonly connection: CommandConnection;
}

export class FailureNotifier {
  readonly #topics: KnownTopics;
  readonly #conventions: Conventions;

  constructor(topics: KnownTopics, conventions: Conventions) {
    this.#topics = topics;
    this.#conventions = conventions;
  }

  /** Shows a failure. Calls `retry` if the user removes its cause, for example by creating the topic. */
  async show(origin: BlockCluster, failure: ClusterFailure, topic: string, retry: () => void): Promise<void> {
    switch (failure.remedy) {
      case 'none':
        await showNotice('error', failure.message);
        return;
      case 'cluster': {
        const open = vscode.l10n.t('Open Cluster Menu');
        if ((await showNotice('error', failure.message, open)) === open) {
          await runCommand('eddy.cluster.menu');
        }
        return;
      }
      case 'createTopic':
        if (await this.#offerCreation(origin, 'error', failure.message, topic)) retry();
    }
  }

  /** Offers to create a topic that a consumer is waiting for. This is not an error. */
  async offerToCreateTopic(origin: BlockCluster, message: string, topic: string): Promise<void> {
    await this.#offerCreation(origin, 'info', message, topic);
  }

  /** Returns true if the topic was created. */
  async #offerCreation(
    { cluster, connection }: BlockCluster,
    severity: 'info' | 'error',
    message: string,
    topic: string,
  ): Promise<boolean> {
    const { profile } = connection.service;
    const create = appendClusterName(vscode.l10n.t('Create Topic'), profile, vscode.l10n);
    return (
      (await showNotice(severity, message, create)) === create && (await this.createTopic(cluster, topic))
    );
  }

  /** @param outcomes reports which messages are stored, so that the user can decide whether to retry */
  async showError(
    origin: BlockCluster,
    error: unknown,
    topic: string,
    retry: () => void,
    outcomes = '',
  ): Promise<void> {
    const kafkaError = toKafkaError(error);
    const failure = describeKafkaError(kafkaError, topic, vscode.l10n);
    const message = `${failure.message} ${outcomes}`.trimEnd();
    if (kafkaError.name === 'CANCELLED') await showNotice('info', message);
    else await this.show(origin, { ...failure, message }, topic, retry);
  }

  /** Shows a problem in the file, with a button that goes to its line. */
  async showProblem(problem: KafkaFileProblem, block: OpenBlock<KafkaFileBlock>): Promise<void> {
    const goToLine = vscode.l10n.t('Go to Line');
    const message = localizeProblem(problem, vscode.l10n);
    if ((await showNotice('error', message, goToLine)) === goToLine) await revealProblem(problem, block);
  }

  /**
   * Shows that a block's schema cannot be loaded, and offers to register it. Registering does not publish the
   * block.
   */
  async showSchemaFailure({ cluster }: BlockCluster, { message, toRegister }: EncoderFailure): Promise<void> {
    const actions = toRegister === undefined ? [] : [registerSchemaTitle(toRegister)];
    if ((await showNotice('error', message, ...actions)) !== undefined)
      await cluster.runCommand(registerSchemaCommand, toRegister);
  }

  /** Like `createTopicOn`, but the cluster may have restarted or stopped. */
  async createTopic(cluster: CommandCluster, name: string): Promise<boolean> {
    const connection = await cluster.connect();
    return connection !== undefined && (await this.createTopicOn(connection, name));
  }

  /** Returns false if the name is rejected or the request fails. */
  async createTopicOn(connection: CommandConnection, name: string): Promise<boolean> {
    const defaults = connection.topicDefaults;
    try {
      const { brokers, topics } = await connection.service.metadata();
      const existingNames = topics.map((topic) => topic.name);
      const nameError = this.#conventions.validateNewName(name, existingNames);
      if (nameError !== undefined) {
        void showNotice('error', nameError);
        return false;
      }
      const replicationFactor = Math.max(1, Math.min(defaults.replicationFactor, brokers.length));
      const file = await readEditedFile(name);
      const declared = findDeclaredValues(file, name, brokers.length, connection.service.profile);
      await connection.service.createTopic({ name, ...defaults, replicationFactor, ...declared });
      await this.#topics.refresh(true);
      return true;
    } catch (error) {
      const { message }: KafkaError = toKafkaError(error);
      void showNotice('error', vscode.l10n.t('Could not create topic "{0}": {1}', name, message));
      return false;
    }
  }
}
