/**
 * Registers the code lenses, diagnostics and commands of schema files, and the events that trigger a new
 * check.
 */

import * as vscode from 'vscode';
import { topicForSubject } from '../../client/schemas/schemaNames.ts';
import { isViolation } from '../../formats/naming/policy.ts';
import type { LiveCluster } from '../../services/clusters/live/liveCluster.ts';
import type { RegistryWatcher } from '../../services/clusters/live/registryWatcher.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import type { LensPacer } from '../common/lensPacer.ts';
import type { Conventions } from '../naming/conventions.ts';
import type { KnownTopics } from '../naming/knownTopics.ts';
import { findingText } from '../naming/settings.ts';
import { schemaFileDiagnostics, schemaFileLenses } from './annotations.ts';
import { schemaFileCommands } from './fileCommands.ts';
import { mayBeSchemaFile, schemaPattern } from './schemaDocument.ts';
import { SchemaFiles, schemaFilesSetting } from './schemaFiles.ts';

export interface SchemaFileSources {
  readonly clusters: ClusterAccess;
  readonly live: LiveCluster;
  readonly lensPacer: LensPacer;
  readonly watch: RegistryWatcher;
  readonly topics: KnownTopics;
  readonly conventions: Conventions;
  readonly workspaceState: vscode.Memento;
}

export function registerSchemaFiles({ subscriptions }: vscode.ExtensionContext, sources: SchemaFileSources) {
  const { clusters, topics, workspaceState } = sources;
  const diagnostics = new FileDiagnostics('eddy.schemaFiles');
  const changed = new vscode.EventEmitter<void>();
  const checkTopicName = (subject: string) => topicNameWarning(subject, sources);
  const files: SchemaFiles = new SchemaFiles(clusters, workspaceState, (document) => {
    const fileState = files.getState(document);
    diagnostics.set(document.uri, fileState && schemaFileDiagnostics(document, fileState, checkTopicName));
    changed.fire();
  });
  const provideCodeLenses = (document: vscode.TextDocument): vscode.CodeLens[] => {
    const fileState = files.getState(document);
    if (fileState === undefined || clusters.current?.registry === undefined) return [];
    const links = schemaFileLenses(document, fileState, clusters.current.service.profile.readOnly === true);
    return links.map((link) => new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), link));
  };
  subscriptions.push(
    diagnostics,
    changed,
    watchForChanges(files, sources),
    new DocumentWatch({
      appliesTo: (document) => mayBeSchemaFile(document) || files.getState(document) !== undefined,
      check: (document) => {
        // Other extensions can open hundreds of files without showing them.
        if (vscode.window.visibleTextEditors.some((editor) => editor.document === document))
          void files.check(document);
      },
      onClose: ({ uri }) => diagnostics.delete(uri),
    }),
  );
  sources.lensPacer.add(
    { scheme: 'file', pattern: schemaPattern },
    { provideCodeLenses, onDidChange: changed.event },
  );
  return schemaFileCommands({ files, topics, checkTopicName });
}

/** The registry is not polled here. Files are checked again when the tree has reloaded the subjects. */
function watchForChanges(
  files: SchemaFiles,
  { clusters, live, watch, conventions }: SchemaFileSources,
): vscode.Disposable {
  let subjectList = watch.snapshot?.list;
  return vscode.Disposable.from(
    clusters.onDidChange(() => files.registryChanged()),
    live.onDidChange(() => {
      if (subjectList === watch.snapshot?.list) return;
      subjectList = watch.snapshot?.list;
      files.registryChanged();
    }),
    conventions.onDidChange(() => files.checkVisible()),
    vscode.window.onDidChangeVisibleTextEditors(() => files.checkVisible()),
    vscode.workspace.onDidSaveTextDocument((document) => {
      if (mayBeSchemaFile(document)) files.checkVisible();
    }),
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (event.affectsConfiguration(schemaFilesSetting)) files.checkVisible();
    }),
  );
}

function topicNameWarning(subject: string, { topics, conventions }: SchemaFileSources): string | undefined {
  const topic = topicForSubject(subject);
  if (topic === undefined) return undefined;
  const finding = conventions.check(topic, topics.current).find(isViolation);
  return finding && vscode.l10n.t('Topic name: {0}', findingText(finding));
}
