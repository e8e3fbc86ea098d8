/**
 * Shows errors from `.kafka` files with a button that helps to fix them, such as Create Topic or Go to Line.
 * `describeKafkaError` provides the texts for Kafka errors.
 */

import * as vscode from 'vscode';
import { appendClusterName } from '../../client/clusterName.ts';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import type { EncoderFailure } from '../../client/schemas/encoder.ts';
import type { KafkaFileBlock, KafkaFileProblem } from '../../formats/kafkaFile/syntax.ts';
import { localizeProblem } from '../../services/run/formatRecord.ts';
import { type ClusterFailure, describeKafkaError } from '../../services/savedClusters/failure.ts';
import type { ClusterAccess, ClusterConnection } from '../clusters/clusterAccess.ts';
import { checkSameCluster } from '../commands/checkSameCluster.ts';
import { runCommand } from '../commands/runCommand.ts';
import { type OpenBlock, revealProblem } from '../common/openBlock.ts';
import { showNotice } from '../common/showNotice.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { registerSchemaCommand, registerSchemaTitle } from '../schemas/encoders.ts';

export class FailureNotifier {
  readonly #clusters: ClusterAccess;
  readonly #topics: KnownTopics;
  readonly #conventions: Conventions;

  constructor(clusters: ClusterAccess, topics: KnownTopics, conventions: Conventions) {
    this.#clusters = clusters;
    this.#topics = topics;
    this.#conventions = conventions;
  }

  /** Shows a failure. Calls `retry` if the user removes its cause, for example by creating the topic. */
  async show(failure: ClusterFailure, topic: string, retry: () => void): Promise<void> {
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
        if (await this.#offerCreation('error', failure.message, topic)) retry();
    }
  }

  /** Offers to create a topic that a consumer is waiting for. This is not an error. */
  async offerToCreateTopic(message: string, topic: string): Promise<void> {
    await this.#offerCreation('info', message, topic);
  }

  /** Returns true if the topic was created. */
  async #offerCreation(severity: 'info' | 'error', message: string, topic: string): Promise<boolean> {
    const profile = this.#clusters.current?.service.profile;
    const create = appendClusterName(vscode.l10n.t('Create Topic'), profile, vscode.l10n);
    return (await this.#offer(severity, message, create)) && (await this.createTopic(topic));
  }

  /** Returns true if the user selects the action, and the cluster is still the same. */
  async #offer(severity: 'info' | 'error', message: string, action: string): Promise<boolean> {
    const { clusterKey } = this.#clusters;
    if ((await showNotice(severity, message, action)) !== action) return false;
    return checkSameCluster(clusterKey, this.#clusters.clusterKey);
  }

  /** @param outcomes reports which messages are stored, so that the user can decide whether to retry */
  async showError(error: unknown, topic: string, retry: () => void, outcomes = ''): Promise<void> {
    const kafkaError = toKafkaError(error);
    const failure = describeKafkaError(kafkaError, topic, vscode.l10n);
    const message = `${failure.message} ${outcomes}`.trimEnd();
    if (kafkaError.name === 'CANCELLED') await showNotice('info', message);
    else await this.show({ ...failure, message }, topic, retry);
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
  async showSchemaFailure({ message, toRegister }: EncoderFailure): Promise<void> {
    if (toRegister === undefined) await showNotice('error', message);
    else if (await this.#offer('error', message, registerSchemaTitle(toRegister)))
      await runCommand(registerSchemaCommand, toRegister);
  }

  /** Like `createTopicOn`, for the selected cluster. */
  async createTopic(name: string): Promise<boolean> {
    const connection = await this.#clusters.ensureConnection();
    return (
      connection !== undefined && (await this.createTopicOn(connection, name, this.#clusters.topicDefaults))
    );
  }

  /** Returns false if the name is rejected or the request fails. */
  async createTopicOn(
    connection: ClusterConnection,
    name: string,
    defaults: ClusterAccess['topicDefaults'],
  ): Promise<boolean> {
    try {
      const { brokers, topics } = await connection.service.metadata();
      const existingNames = topics.map((topic) => topic.name);
      const nameError = this.#conventions.validateNewName(name, existingNames);
      if (nameError !== undefined) {
        void showNotice('error', nameError);
        return false;
      }
      const replicationFactor = Math.max(1, Math.min(defaults.replicationFactor, brokers.length));
      await connection.service.createTopic({ name, partitions: defaults.partitions, replicationFactor });
      await this.#topics.refresh(true);
      return true;
    } catch (error) {
      const { message }: KafkaError = toKafkaError(error);
      void showNotice('error', vscode.l10n.t('Could not create topic "{0}": {1}', name, message));
      return false;
    }
  }
}
