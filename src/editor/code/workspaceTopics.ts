/**
 * The Topics in This Workspace view. It shows the linter's results, and appears only if the workspace refers
 * to topics. The workspace is scanned when the user first opens the Kafka view.
 */

import * as vscode from 'vscode';
import { formatAsyncApi } from '../../analysis/workspace/model/asyncApiDocument.ts';
import { formatMermaidDiagram } from '../../analysis/workspace/model/mermaidDiagram.ts';
import { type ServiceTopic, serviceTopics } from '../../analysis/workspace/model/topicMap.ts';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { groupTopicRows } from '../../views/sidebar/topicFolders.ts';
import { defaultViewOptions, type TopicLayout } from '../../views/sidebar/viewOptions.ts';
import { type TopicReference, workspaceTopicsTree } from '../../views/sidebar/workspaceTopicsTree.ts';
import type { Handlers } from '../commands/register.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { TreePane, TreePanes } from '../explorer/treePane.ts';
import { scanWithProgress } from '../naming/scanWithProgress.ts';
import { showNotFound } from '../naming/showNotFound.ts';
import type { NameSources } from '../naming/topicOccurrences.ts';

const viewId = 'eddy.workspaceTopics';

/** The visibility and layout of the Kafka view. */
export interface KafkaView {
  readonly isVisible: boolean;
  readonly onDidChangeVisibility: vscode.Event<unknown>;
  readonly layout: TopicLayout;
  readonly onDidChangeLayout: vscode.Event<void>;
}

export class WorkspaceTopics implements vscode.Disposable {
  readonly #sources: NameSources;
  readonly #explorer: KafkaView;
  readonly #flow: LiveFlow;
  readonly #pane: TreePane;
  readonly #l10n = vsCodeDialogs.l10n;
  readonly #disposables = new DisposableStore();

  readonly commands = {
    'eddy.workspaceTopics.open': openLocation,
    'eddy.workspaceTopics.exportAsyncApi': () =>
      this.#export('yaml', (topics) => formatAsyncApi(vscode.workspace.name ?? '', topics)),
    // The export is Markdown, so that the Markdown preview renders the diagram. The first line becomes the
    // title of the editor tab.
    'eddy.workspaceTopics.exportMermaid': () =>
      this.#export(
        'markdown',
        (topics) => `# ${vscode.l10n.t('Topics')}\n\n\`\`\`mermaid\n${formatMermaidDiagram(topics)}\`\`\`\n`,
      ),
  } satisfies Handlers;

  constructor(sources: NameSources, explorer: KafkaView, flow: LiveFlow, treePanes: TreePanes) {
    this.#pane = treePanes.create(viewId);
    this.#sources = sources;
    this.#explorer = explorer;
    this.#flow = flow;
    const startScan = () => {
      if (explorer.isVisible) sources.names.startScan();
    };
    const render = () => this.#render();
    this.#disposables.addAll(
      this.#pane,
      this.#pane.view.onDidChangeVisibility(render),
      explorer.onDidChangeVisibility(startScan),
      explorer.onDidChangeLayout(render),
      sources.names.onDidChange(render),
      sources.topics.onDidChange(render),
      flow.onDidChange(render),
    );
    startScan();
    render();
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  /** Scans all files, then opens the exported topics in a new document. */
  async #export(language: string, format: (topics: readonly ServiceTopic[]) => string): Promise<void> {
    const { names } = this.#sources;
    for (const folder of vscode.workspace.workspaceFolders ?? []) {
      if (!(await scanWithProgress(names, folder))) return;
    }
    const topics = serviceTopics(names.topicReferences);
    if (topics.length === 0) {
      const text = vscode.l10n.t('No topic names were found in this workspace.');
      showNotFound(names, text);
      return;
    }
    const document = await vscode.workspace.openTextDocument({ language, content: format(topics) });
    await showTextDocument(document, { preview: false });
  }

  #isScanned(): boolean {
    const folders = (vscode.workspace.workspaceFolders ?? []).filter(({ uri }) => uri.scheme === 'file');
    return folders.every(
      ({ uri }) => this.#sources.names.index.getFolder(uri.fsPath)?.lastScan !== undefined,
    );
  }

  /** A use that the traffic confirms is no longer inferred. Without inferred uses, no graph is built. */
  #listReferences(): readonly TopicReference[] {
    const references = this.#sources.names.topicReferences;
    if (!references.some(({ isServiceInferred }) => isServiceInferred)) return references;
    const { owners } = this.#flow;
    return references.map((reference) => {
      const { isServiceInferred, ...confirmed } = reference;
      return isServiceInferred && owners.isObserved(reference) ? confirmed : reference;
    });
  }

  #render(): void {
    const { names, topics } = this.#sources;
    const { hasTopics } = names;
    void vscode.commands.executeCommand('setContext', `${viewId}.exist`, hasTopics);
    void vscode.commands.executeCommand('setContext', `${viewId}.none`, !hasTopics && this.#isScanned());
    // The names change after every typing pause, so skip rendering while the view is hidden.
    if (!this.#pane.view.visible) return;
    const clusterTopics = new Set(topics.current);
    const rows = workspaceTopicsTree(this.#listReferences(), (topic) => clusterTopics.has(topic), this.#l10n);
    const { layout } = this.#explorer;
    this.#pane.show(() => groupTopicRows(rows, { ...defaultViewOptions, layout }, this.#l10n));
    void vscode.commands.executeCommand('setContext', `${viewId}.layout`, layout);
    const count = rows.filter(({ target }) => target.topic !== undefined).length;
    this.#pane.setDescription(count === 0 ? '' : this.#l10n.count(count));
  }
}

/**
 * Opens `URI#line`, where the line is zero-based. The argument is validated because any extension can call
 * the command.
 */
async function openLocation(location: unknown): Promise<void> {
  const [, file, line] = /^(.+)#(\d+)$/.exec(String(location)) ?? [];
  if (file === undefined) return;
  const start = new vscode.Position(Number(line), 0);
  await showTextDocument(vscode.Uri.parse(file), {
    selection: new vscode.Range(start, start),
    preview: true,
  });
}
