/**
 * Connects schema files to the editor: when they are looked at, their links and problems, and their commands.
 */

import * as vscode from 'vscode';
import { topicOfSubject } from '../../client/schemas/schemaNames.ts';
import type { LiveCluster } from '../../clusters/live/liveCluster.ts';
import type { RegistryWatch } from '../../clusters/live/registryWatch.ts';
import { isViolation } from '../../naming/policy.ts';
import type { Clusters } from '../clusters/clusters.ts';
import type { Handlers } from '../commands/register.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { findingText } from '../naming/settings.ts';
import { checkFile, registerFile } from './fileCommands.ts';
import { diagnosticsOf, linksOf } from './marks.ts';
import { maybeSchema, schemaPattern } from './schemaDocument.ts';
import { SchemaFiles, setting } from './schemaFiles.ts';

export interface SchemaFileSources {
  readonly clusters: Clusters;
  readonly live: LiveCluster;
  readonly watch: RegistryWatch;
  readonly topics: KnownTopics;
  readonly conventions: Conventions;
  readonly memory: vscode.Memento;
}

export function registerSchemaFiles({ subscriptions }: vscode.ExtensionContext, sources: SchemaFileSources) {
  const { clusters, topics, memory } = sources;
  const diagnostics = vscode.languages.createDiagnosticCollection('eddy.schemaFiles');
  const changed = new vscode.EventEmitter<void>();
  const remarkOn = (subject: string) => topicRemark(subject, sources);
  const files: SchemaFiles = new SchemaFiles(clusters, memory, (document) => {
    const facts = files.factsOf(document);
    diagnostics.set(document.uri, facts && diagnosticsOf(document, facts, remarkOn));
    changed.fire();
  });
  const provideCodeLenses = (document: vscode.TextDocument): vscode.CodeLens[] => {
    const facts = files.factsOf(document);
    if (facts === undefined || clusters.current?.registry === undefined) return [];
    const links = linksOf(document, facts, clusters.current.service.profile.readOnly === true);
    return links.map((link) => new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), link));
  };
  subscriptions.push(
    diagnostics,
    changed,
    followChanges(files, sources),
    new DocumentWatch({
      appliesTo: (document) => maybeSchema(document) || files.factsOf(document) !== undefined,
      check: (document) => {
        // Other extensions open files by the hundred without showing them.
        if (vscode.window.visibleTextEditors.some((editor) => editor.document === document))
          void files.look(document);
      },
      onClose: ({ uri }) => diagnostics.delete(uri),
    }),
    vscode.languages.registerCodeLensProvider(
      { scheme: 'file', pattern: schemaPattern },
      { provideCodeLenses, onDidChangeCodeLenses: changed.event },
    ),
  );
  const parts = { clusters, files, topics, remarkOn };
  return {
    'eddy.schemas.checkFile': ({ registry }, uri, subject) => checkFile(parts, registry, [uri, subject]),
    'eddy.schemas.registerFile': ({ registry }, uri, subject) =>
      registerFile(parts, registry, [uri, subject]),
  } satisfies Handlers;
}

/** The registry is not polled: files follow when the tree has read it again. */
function followChanges(
  files: SchemaFiles,
  { clusters, live, watch, conventions }: SchemaFileSources,
): vscode.Disposable {
  let list = watch.known?.list;
  return vscode.Disposable.from(
    clusters.onDidChange(() => files.registryChanged()),
    live.onDidChange(() => {
      if (list === watch.known?.list) return;
      list = watch.known?.list;
      files.registryChanged();
    }),
    conventions.onDidChange(() => files.lookAtShown()),
    vscode.window.onDidChangeVisibleTextEditors(() => files.lookAtShown()),
    vscode.workspace.onDidSaveTextDocument((document) => {
      if (maybeSchema(document)) files.lookAtShown();
    }),
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (event.affectsConfiguration(setting)) files.lookAtShown();
    }),
  );
}

function topicRemark(subject: string, { topics, conventions }: SchemaFileSources): string | undefined {
  const topic = topicOfSubject(subject);
  if (topic === undefined) return undefined;
  const finding = conventions.check(topic, topics.current).find(isViolation);
  return finding && vscode.l10n.t('Topic name: {0}', findingText(finding));
}
