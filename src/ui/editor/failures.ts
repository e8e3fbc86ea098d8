/**
 * Shows failures of `.kafka` files with the one press that helps: create the topic, see the cluster, go to
 * the line. It decides no wording of errors; `failure.ts` does.
 */

import * as vscode from 'vscode';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import type { EncoderFailure } from '../../client/schemas/encoder.ts';
import { type Failure, failureOf } from '../../connection/failure.ts';
import type { KafkaFileBlock, KafkaFileProblem } from '../../kafkaFile/syntax.ts';
import { problemText } from '../../run/recordText.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { readClusterSettings } from '../clusters/settings.ts';
import { runCommand } from '../commands/runCommand.ts';
import { type OpenBlock, revealProblem } from '../common/openBlock.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { registerCommand, registerTitle } from '../schemas/encoders.ts';

export class FailureNotifier {
  readonly #clusters: ClusterAccess;
  readonly #topics: KnownTopics;
  readonly #conventions: Conventions;

  constructor(clusters: ClusterAccess, topics: KnownTopics, conventions: Conventions) {
    this.#clusters = clusters;
    this.#topics = topics;
    this.#conventions = conventions;
  }

  /** Says what failed; `retry` runs again once its cause is gone, e.g. the topic has been created. */
  async show(failure: Failure, topic: string, retry: () => void): Promise<void> {
    switch (failure.remedy) {
      case 'none':
        await vscode.window.showErrorMessage(failure.message);
        return;
      case 'cluster': {
        const open = vscode.l10n.t('Open Cluster Menu');
        if ((await vscode.window.showErrorMessage(failure.message, open)) === open) {
          await runCommand('eddy.cluster.menu');
        }
        return;
      }
      case 'createTopic': {
        const create = vscode.l10n.t('Create Topic');
        const choice = await vscode.window.showErrorMessage(failure.message, create);
        if (choice === create && (await this.createTopic(topic))) {
          retry();
        }
      }
    }
  }

  /** Nothing has failed yet: somebody waits for the topic. */
  async offerToCreateTopic(message: string, topic: string): Promise<void> {
    const create = vscode.l10n.t('Create Topic');
    if ((await vscode.window.showInformationMessage(message, create)) === create) {
      await this.createTopic(topic);
    }
  }

  async showError(error: unknown, topic: string, retry: () => void): Promise<void> {
    const kafkaError = toKafkaError(error);
    const failure = failureOf(kafkaError, topic, vscode.l10n);
    if (kafkaError.name === 'CANCELLED') await vscode.window.showInformationMessage(failure.message);
    else await this.show(failure, topic, retry);
  }

  /** A mistake in the file: its sentence, and the way to it. */
  async showProblem(problem: KafkaFileProblem, block: OpenBlock<KafkaFileBlock>): Promise<void> {
    const goToLine = vscode.l10n.t('Go to Line');
    const message = problemText(problem, vscode.l10n);
    if ((await vscode.window.showErrorMessage(message, goToLine)) === goToLine)
      await revealProblem(problem, block);
  }

  /** A block has no schema to write with; registering one sends nothing yet. */
  async showSchemaFailure({ message, toRegister }: EncoderFailure): Promise<void> {
    const actions = toRegister === undefined ? [] : [registerTitle(toRegister)];
    if (await vscode.window.showErrorMessage(message, ...actions))
      await runCommand(registerCommand, toRegister);
  }

  /** Creates a topic with the settings' partitions and replicas; false when it was refused or failed. */
  async createTopic(name: string): Promise<boolean> {
    const connection = await this.#clusters.ensureConnection();
    if (connection === undefined) {
      return false;
    }
    await this.#topics.refresh(true);
    const nameError = this.#conventions.refusalOf(name, this.#topics.current);
    if (nameError !== undefined) {
      await vscode.window.showErrorMessage(nameError);
      return false;
    }
    try {
      const { brokers } = await connection.service.metadata();
      const { defaultPartitions, defaultReplicationFactor } = readClusterSettings();
      const replicationFactor = Math.max(1, Math.min(defaultReplicationFactor, brokers.length));
      await connection.service.createTopic({ name, partitions: defaultPartitions, replicationFactor });
      await this.#topics.refresh(true);
      return true;
    } catch (error) {
      const { message }: KafkaError = toKafkaError(error);
      await vscode.window.showErrorMessage(vscode.l10n.t('Could not create topic "{0}": {1}', name, message));
      return false;
    }
  }
}
