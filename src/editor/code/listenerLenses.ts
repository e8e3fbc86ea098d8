/**
 * The Publish test message lens above each listener. It needs no cluster, and the listener's type is read
 * only after a click, unless it has handlers.
 */

import * as vscode from 'vscode';
import type { LocatedUse } from '../../analysis/workspace/control.ts';
import { DisposableStore } from '../../base/async/disposable.ts';
import { isTestPath } from '../../base/files/projectPaths.ts';
import { appendClusterName } from '../../client/clusterName.ts';
import type { ClusterAccess } from '../clusters/clusterAccess.ts';
import { isKafkaFile } from '../common/blocks.ts';
import type { LensSource } from '../common/lensPacer.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import { toCodeLocation, type WorkspacePayloads } from '../naming/workspacePayloads.ts';
import { createHandlerLenses } from './createHandlerLenses.ts';

const section = 'eddy.code';
const maxListeners = 200;
const maxTopicsPerLine = 3;
/** The maximum distance from the start of an annotation or a call to its topic name. */
const maxNameDistance = 3;

export class ListenerLenses implements LensSource, vscode.Disposable {
  readonly #names: WorkspaceNames;
  readonly #clusters: ClusterAccess;
  readonly #payloads: WorkspacePayloads;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#changed.event;

  constructor(names: WorkspaceNames, clusters: ClusterAccess, payloads: WorkspacePayloads) {
    this.#names = names;
    this.#clusters = clusters;
    this.#payloads = payloads;
    const update = () => this.#changed.fire();
    this.#disposables.addAll(
      this.#changed,
      names.onDidChange(update),
      // A handler's topic depends on the publishers in other files.
      names.index.onDidChange(update),
      vscode.workspace.onDidSaveTextDocument(update),
      clusters.onDidChange(update),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(section)) update();
      }),
    );
  }

  async provideCodeLenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    const handlerLenses = await createHandlerLenses(
      document,
      this.#listenersIn(document),
      this.#payloads,
      this.#getTitle(),
    );
    return [...this.#createListenerLenses(document), ...handlerLenses];
  }

  #createListenerLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    const topicsByLine = new Map<number, Set<string>>();
    for (const { name, line } of this.#listenersIn(document))
      topicsByLine.set(line, (topicsByLine.get(line) ?? new Set<string>()).add(name));
    return [...topicsByLine].flatMap(([line, topics]) => {
      const lensLine = this.#findNameLine(document, line, topics) ?? line;
      const { start } = document.lineAt(Math.min(lensLine, document.lineCount - 1)).range;
      const listener = toCodeLocation(document.uri, line);
      return [...topics].slice(0, maxTopicsPerLine).map(
        (topic) =>
          new vscode.CodeLens(new vscode.Range(start, start), {
            title: this.#getTitle(topics.size === 1 ? undefined : topic),
            tooltip: vscode.l10n.t('Open the Publish form with a message for {0}', topic),
            command: 'eddy.panel.open',
            arguments: [{ view: 'publish', topic, listener }],
          }),
      );
    });
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  /** @param topic set if the line has several lenses */
  #getTitle(topic?: string): string {
    const { l10n } = vscode;
    const profile = this.#clusters.current?.service.profile;
    const remote = profile?.isRemote ? profile : undefined;
    if (topic !== undefined) return l10n.t('Publish to {0}', appendClusterName(topic, remote, l10n));
    if (remote !== undefined) return l10n.t('Publish test message to {0}…', remote.name);
    return l10n.t('Publish test message…');
  }

  /** The status of the groups is above the topic name. A listener gets only one line of lenses. */
  #findNameLine(
    { uri }: vscode.TextDocument,
    useLine: number,
    topics: ReadonlySet<string>,
  ): number | undefined {
    return this.#names
      .namesIn(uri)
      .find(
        ({ name, line, mention }) =>
          !mention && topics.has(name) && line >= useLine && line <= useLine + maxNameDistance,
      )?.line;
  }

  #listenersIn(document: vscode.TextDocument): readonly LocatedUse[] {
    const isEnabled = vscode.workspace.getConfiguration(section, document.uri).get('topicLenses', true);
    const { selected, all } = this.#clusters.choices;
    const isReadOnly = all.some(({ id, readOnly }) => readOnly && id === selected);
    if (!isEnabled || isReadOnly || isKafkaFile(document)) return [];
    return this.#names
      .usesIn(document.uri)
      .filter(({ role, name, path }) => role === 'reads' && name !== '' && !isTestPath(path))
      .slice(0, maxListeners);
  }
}
