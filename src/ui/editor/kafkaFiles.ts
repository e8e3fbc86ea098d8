/**
 * `.kafka` files in the editor: lenses, diagnostics and the commands behind them. It wires the parts of this
 * folder together; what they do is in their own files.
 */

import * as vscode from 'vscode';
import { asReference, type BlockReference, languageId } from '../common/blocks.ts';
import { blockAtCursor } from '../common/openBlock.ts';
import { ConsumerOutputs } from './consumerOutput.ts';
import { Consumers } from './consumers.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import { KafkaFileDiagnostics } from './diagnostics.ts';
import type { WorkspaceEnvironments } from './environments.ts';
import { Failures } from './failures.ts';
import { registerLanguage } from './language/providers.ts';
import { LensOwner } from './lensOwner.ts';
import { LensProvider } from './lensProvider.ts';
import { Producers } from './producers.ts';
import { produceSelection } from './produceSelection.ts';
import { RowFiles } from './rowFiles.ts';
import { SchemaChecks } from './schemaChecks.ts';
import { registerVariableChecks } from './variableChecks.ts';
import { variableCommands } from './variableCommands.ts';

const mostRecordsAtOnce = 100_000;

/** Registers the editor features of `.kafka` files. Disposing the result stops the blocks that still run. */
export function registerKafkaFiles(
  context: vscode.ExtensionContext,
  dependencies: KafkaFileDependencies,
  environments: WorkspaceEnvironments,
): vscode.Disposable {
  const { clusters, topics, conventions, templates } = dependencies;
  const failures = new Failures(clusters, topics, conventions);
  const owner = new LensOwner(context.globalState);
  const files = { environments, rowFiles: new RowFiles() };
  const outputs = new ConsumerOutputs();
  const producers = new Producers(dependencies, environments, failures, outputs);
  const consumers = new Consumers(dependencies, environments, failures, outputs);
  const lenses = new LensProvider(clusters, producers, consumers, owner, files);
  const diagnostics = new KafkaFileDiagnostics(dependencies, templates, owner);
  return vscode.Disposable.from(
    owner,
    files.rowFiles,
    registerVariableChecks(files, owner),
    ...variableCommands(environments),
    producers,
    consumers,
    outputs,
    lenses,
    diagnostics,
    new SchemaChecks(dependencies, owner),
    registerLanguage(dependencies, environments, owner),
    vscode.languages.registerCodeLensProvider({ language: languageId }, lenses),
    vscode.languages.registerCodeActionsProvider({ language: languageId }, diagnostics, {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
    }),
    ...blockCommands(producers, consumers),
    vscode.commands.registerCommand('eddy.kafkaFile.runBlock', () => runBlock(producers, consumers)),
    vscode.commands.registerCommand('eddy.kafkaFile.stopAll', async () => {
      await Promise.all([producers.stopAll(), consumers.stopAll()]);
    }),
    vscode.commands.registerCommand('eddy.kafkaFile.showProducerLog', () => producers.showLog()),
    vscode.commands.registerCommand('eddy.kafkaFile.chooseLenses', () => owner.choose()),
    vscode.commands.registerCommand('eddy.kafkaFile.createTopic', async (name: unknown) => {
      if (typeof name === 'string') {
        await failures.createTopic(name);
      }
    }),
    vscode.commands.registerCommand('eddy.produceSelection', () => produceSelection(dependencies, failures)),
  );
}

/** The commands of lenses; their first argument is the block. */
function blockCommands(producers: Producers, consumers: Consumers): readonly vscode.Disposable[] {
  const commands: Readonly<Record<string, (reference: BlockReference, count: unknown) => unknown>> = {
    produce: (reference, count) => producers.produce(reference, countOf(count)),
    produceMany: (reference) => produceMany(producers, reference),
    showMistake: (reference) => producers.showMistake(reference),
    startSchedule: (reference) => producers.startSchedule(reference),
    stopSchedule: (reference) => producers.stopSchedule(reference),
    startConsumer: (reference) => consumers.start(reference),
    stopConsumer: (reference) => consumers.stop(reference),
    showConsumer: (reference) => consumers.show(reference),
  };
  return Object.entries(commands).map(([name, run]) =>
    vscode.commands.registerCommand(`eddy.kafkaFile.${name}`, (argument: unknown, count: unknown) => {
      const reference = asReference(argument) ?? blockAtCursor()?.reference;
      return reference === undefined ? tellWhere() : run(reference, count);
    }),
  );
}

/** Without the mouse: produces from the producer at the cursor, starts or stops the consumer there. */
async function runBlock(producers: Producers, consumers: Consumers): Promise<void> {
  const found = blockAtCursor();
  if (found === undefined) {
    await tellWhere();
    return;
  }
  const { block, reference } = found;
  if (block.kind === 'producer') {
    await producers.produce(reference, 1);
  } else if (consumers.state(reference) === 'stopped') {
    await consumers.start(reference);
  } else {
    await consumers.stop(reference);
  }
}

async function produceMany(producers: Producers, reference: BlockReference): Promise<void> {
  const answer = await vscode.window.showInputBox({
    title: vscode.l10n.t('Publish messages'),
    prompt: vscode.l10n.t('Number of messages. Template values are generated for each message.'),
    value: '100',
    validateInput: (text) =>
      isCount(Number(text)) ? undefined : vscode.l10n.t('Enter a number from 1 to {0}.', mostRecordsAtOnce),
  });
  if (answer !== undefined) {
    await producers.produce(reference, countOf(Number(answer)));
  }
}

function isCount(count: number): boolean {
  return Number.isInteger(count) && count >= 1 && count <= mostRecordsAtOnce;
}

function countOf(count: unknown): number {
  return typeof count === 'number' && isCount(count) ? count : 1;
}

async function tellWhere(): Promise<void> {
  await vscode.window.showInformationMessage(
    vscode.l10n.t('Place the cursor in a PRODUCER or CONSUMER block of a .kafka file first.'),
  );
}
