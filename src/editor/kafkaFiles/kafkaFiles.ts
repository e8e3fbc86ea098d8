/**
 * Creates and connects the editor features of `.kafka` files: code lenses, diagnostics and their commands.
 */

import * as vscode from 'vscode';
import type { Handlers } from '../commands/register.ts';
import type { TargetOf } from '../commands/targets.ts';
import { languageId } from '../common/blocks.ts';
import { input, toInputError } from '../common/quickInputs.ts';
import { ConsumerOutputs } from './consumerOutput.ts';
import { Consumers } from './consumers.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import { KafkaFileDiagnostics } from './diagnostics.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import { FailureNotifier } from './failureNotifier.ts';
import { FileTargets } from './fileTargets.ts';
import { registerLanguage } from './language/providers.ts';
import { LensOwner } from './lensOwner.ts';
import { LensProvider } from './lensProvider.ts';
import { openNewKafkaFile } from './newKafkaFile.ts';
import { Producers } from './producers.ts';
import { produceFile, produceSelection } from './produceSelection.ts';
import { RowFileCache } from './rowFileCache.ts';
import { SchemaChecks } from './schemaChecks.ts';
import { ShapeChecks } from './shapeChecks.ts';
import { registerVariableChecks } from './variableChecks.ts';
import { variableCommands } from './variableCommands.ts';

const maxMessageCount = 100_000;

/** Registers the editor features of `.kafka` files. Running blocks stop when the extension is deactivated. */
export function registerKafkaFiles(
  context: vscode.ExtensionContext,
  dependencies: KafkaFileDependencies,
  environments: WorkspaceEnvironments,
) {
  const { clusters, topics, conventions, templates } = dependencies;
  const failures = new FailureNotifier(clusters, topics, conventions);
  const publishing = { ...dependencies, failures, fileTargets: new FileTargets(context.workspaceState) };
  const lensOwner = new LensOwner(context.globalState);
  const files = { environments, rowFiles: new RowFileCache() };
  const outputs = new ConsumerOutputs();
  const producers = new Producers(dependencies, environments, failures, outputs);
  const consumers = new Consumers(dependencies, environments, failures, outputs);
  const lenses = new LensProvider(clusters, producers, consumers, lensOwner, files);
  dependencies.lensPacer.add({ language: languageId }, lenses);
  const diagnostics = new KafkaFileDiagnostics(dependencies, templates, lensOwner);
  const schemaChecks = new SchemaChecks(dependencies, lensOwner);
  context.subscriptions.push(
    lensOwner,
    files.rowFiles,
    registerVariableChecks(files, lensOwner),
    producers,
    consumers,
    outputs,
    lenses,
    diagnostics,
    schemaChecks,
    new ShapeChecks(dependencies, environments, lensOwner),
    registerLanguage(dependencies, environments, lensOwner),
    vscode.languages.registerCodeActionsProvider({ language: languageId }, diagnostics, {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
    }),
  );
  return {
    ...variableCommands(environments),
    ...schemaChecks.commands,
    'eddy.kafkaFile.produce': (block, _reference, count) => producers.produce(block, toMessageCount(count)),
    'eddy.kafkaFile.produceMany': (block) => producers.produce(block, promptForCount),
    'eddy.kafkaFile.showMistake': (block) => producers.revealStrayText(block),
    'eddy.kafkaFile.startSchedule': (block) => producers.startSchedule(block),
    'eddy.kafkaFile.stopSchedule': (block) => producers.stopSchedule(block),
    'eddy.kafkaFile.startConsumer': (block) => consumers.start(block),
    'eddy.kafkaFile.stopConsumer': (block) => consumers.stop(block),
    'eddy.kafkaFile.showConsumer': (block) => consumers.show(block),
    'eddy.kafkaFile.runBlock': (target) => runBlock(producers, consumers, target),
    'eddy.kafkaFile.stopAll': async () =>
      void (await Promise.all([producers.stopAll(), consumers.stopAll()])),
    'eddy.kafkaFile.showProducerLog': () => producers.showLog(),
    'eddy.kafkaFile.chooseLenses': () => lensOwner.prompt(),
    async 'eddy.kafkaFile.createTopic'(name) {
      if (typeof name === 'string') await failures.createTopic(name);
    },
    'eddy.topic.newKafkaFile': ({ service, topic }) =>
      openNewKafkaFile(
        { service, registry: clusters.current?.registry, payloads: dependencies.payloads },
        topic,
      ),
    'eddy.produceSelection': () => produceSelection(publishing),
    'eddy.produceFile': (resource) => produceFile(publishing, resource),
    'eddy.produceFileAgain': (resource) => produceFile(publishing, resource, { repeats: true }),
  } satisfies Handlers;
}

/** Publishes the PRODUCER block at the cursor, or starts or stops the CONSUMER block there. */
async function runBlock(
  producers: Producers,
  consumers: Consumers,
  { block, reference }: TargetOf<'blockAtCursor'>,
): Promise<void> {
  if (block.kind === 'producer') {
    await producers.produce(reference, 1);
  } else if (consumers.state(reference) === 'stopped') {
    await consumers.start(reference);
  } else {
    await consumers.stop(reference);
  }
}

async function promptForCount(): Promise<number | undefined> {
  const entered = await input({
    title: vscode.l10n.t('Publish messages'),
    prompt: vscode.l10n.t('Number of messages. Template values are generated for each message.'),
    value: '100',
    returnsToEditor: true,
    validate: (text) =>
      isValidCount(Number(text))
        ? undefined
        : toInputError(vscode.l10n.t('Enter a number from 1 to {0}.', maxMessageCount)),
  });
  return entered === undefined ? undefined : toMessageCount(Number(entered));
}

function isValidCount(count: number): boolean {
  return Number.isInteger(count) && count >= 1 && count <= maxMessageCount;
}

function toMessageCount(count: unknown): number {
  return typeof count === 'number' && isValidCount(count) ? count : 1;
}
