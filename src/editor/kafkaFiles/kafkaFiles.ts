/**
 * Creates and connects the editor features of `.kafka` files: code lenses, diagnostics and their commands.
 */

import * as vscode from 'vscode';
import { languageId } from '../common/blocks.ts';
import { blockCommands } from './blockCommands.ts';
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
import { Producers } from './producers.ts';
import { RowFileCache } from './rowFileCache.ts';
import { SchemaChecks } from './schemaChecks.ts';
import { ShapeChecks } from './shapeChecks.ts';
import { registerVariableChecks } from './variableChecks.ts';
import { variableCommands } from './variableCommands.ts';

/** Registers the editor features of `.kafka` files. Running blocks stop when the extension is deactivated. */
export function registerKafkaFiles(
  context: vscode.ExtensionContext,
  dependencies: KafkaFileDependencies,
  environments: WorkspaceEnvironments,
) {
  const { clusters, topics, conventions, templates } = dependencies;
  const failures = new FailureNotifier(topics, conventions);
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
    ...blockCommands({ producers, consumers, lensOwner, schemaChecks }, publishing),
  };
}
