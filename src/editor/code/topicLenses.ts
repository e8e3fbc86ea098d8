/**
 * Code lenses above topic names in source files. They show the topic's consumer groups and lag, or that the
 * topic does not exist. `.kafka` files have their own lenses. Documentation files have no lenses.
 */

import * as vscode from 'vscode';
import type { LocatedUse } from '../../analysis/workspace/control.ts';
import { type LensTarget, listLensTargets } from '../../analysis/workspace/model/listLensTargets.ts';
import { DisposableStore } from '../../base/async/disposable.ts';
import { isDeniedGroup } from '../../client/assessLists.ts';
import { formatDeniedTopic } from '../../client/explainDeniedTopics.ts';
import { explainUnsubscribed } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { findNotableMessage, needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { messagePositionText } from '../../views/sidebar/groupLinks.ts';
import { joinLabels } from '../../views/sidebar/labels.ts';
import {
  absentGroupText,
  chooseLensAction,
  consumerGroupsText,
  orderGroups,
  readersText,
  type TopicSummary,
} from '../../views/sidebar/topicSummary.ts';
import { isKafkaFile } from '../common/blocks.ts';
import type { LensSource } from '../common/lensPacer.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import { findNearestUse, type ListenerStates } from './listenerStates.ts';
import type { TopicWatch } from './topicWatch.ts';

const section = 'eddy.code';
/**
 * The maximum number of lenses per file. A file with more topic names is just a list of topics, where lenses
 * are not useful.
 */
const maxLenses = 500;

/** The groups of a topic, from the point of view of the code that names it. */
interface TopicGroups {
  readonly summary: TopicSummary;
  readonly isPublisher: boolean;
  /** The listener's own group, if it has neither a consumer nor a commit in the topic. */
  readonly absentGroupId: string | undefined;
}

export class TopicLenses implements LensSource, vscode.Disposable {
  readonly #names: WorkspaceNames;
  readonly #watch: TopicWatch;
  readonly #listeners: ListenerStates;
  readonly #l10n = vsCodeDialogs.l10n;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();

  readonly onDidChange = this.#changed.event;

  constructor(names: WorkspaceNames, watch: TopicWatch, listeners: ListenerStates) {
    this.#names = names;
    this.#watch = watch;
    this.#listeners = listeners;
    const update = () => this.#update();
    this.#disposables.addAll(
      vscode.window.onDidChangeVisibleTextEditors(update),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(section)) update();
      }),
      names.onDidChange(update),
      watch.onDidChange(update),
      listeners.onDidChange(update),
      this.#changed,
    );
    update();
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    return this.#lensesIn(document).map(
      ({ line, start, command }) => new vscode.CodeLens(new vscode.Range(line, start, line, start), command),
    );
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #update(): void {
    const documents = vscode.window.visibleTextEditors.map(({ document }) => document);
    const references = documents.flatMap((document) => this.#referencesIn(document));
    this.#watch.setTopics(new Set(references.map(({ name }) => name)));
    this.#changed.fire();
  }

  #referencesIn(document: vscode.TextDocument): readonly LensTarget[] {
    const isEnabled = vscode.workspace.getConfiguration(section, document.uri).get('topicLenses', true);
    if (!isEnabled || isKafkaFile(document)) return [];
    return listLensTargets(this.#names.namesIn(document.uri), this.#names.usesIn(document.uri)).slice(
      0,
      maxLenses,
    );
  }

  #lensesIn(document: vscode.TextDocument) {
    const { cluster } = this.#watch;
    if (cluster === undefined) return [];
    const references = this.#referencesIn(document);
    const countByLine = new Map<number, number>();
    for (const { line } of references) countByLine.set(line, (countByLine.get(line) ?? 0) + 1);
    const uses = references.length === 0 ? [] : this.#names.usesIn(document.uri);
    return references.flatMap((reference) => {
      const { name, line, start } = reference;
      const use = findNearestUse(uses, name, line);
      const summary = this.#watch.getSummary(name);
      const { ownGroupId, unsubscribedService } = this.#listeners.get(document.uri, use, summary);
      const groups = this.#getGroups(summary, use, ownGroupId);
      const isOnlyOneOnLine = countByLine.get(line) === 1;
      const commands = [
        this.#createCommand(name, groups, cluster, isOnlyOneOnLine),
        ...this.#createMessageCommands(groups),
      ];
      if (this.#showsDenial(name, groups))
        commands.push({ title: this.#l10n.t('Try again'), command: 'eddy.refresh' });
      if (unsubscribedService !== undefined)
        commands.unshift(this.#createUnsubscribedCommand(unsubscribedService, name));
      return commands.map((command) => ({ line, start, command }));
    });
  }

  #showsDenial(topic: string, groups: TopicGroups | undefined): boolean {
    if (groups === undefined) return this.#watch.isDenied(topic) === true;
    const { summary, absentGroupId } = groups;
    return summary.listedGroups.some((group) => group.groupId === absentGroupId && isDeniedGroup(group));
  }

  #createUnsubscribedCommand(service: string, topic: string): vscode.Command {
    return {
      title: `$(debug-disconnect) ${this.#l10n.t('{0}: running, but not subscribed', service)}`,
      tooltip: explainUnsubscribed(service, topic, this.#l10n),
      command: 'eddy.manual.open',
      arguments: ['flow.md#listeners-that-are-not-subscribed'],
    };
  }

  #getGroups(
    summary: TopicSummary | undefined,
    use: LocatedUse | undefined,
    ownGroupId: string | undefined,
  ): TopicGroups | undefined {
    if (summary === undefined) return undefined;
    if (use?.role === 'writes')
      return { summary: orderGroups(summary, undefined), isPublisher: true, absentGroupId: undefined };
    const groupIds = summary.groups.map(({ group }) => group.groupId);
    const declaredId = use?.groupId?.kind === 'known' ? use.groupId.value : undefined;
    const isAbsent = ownGroupId === undefined && !groupIds.includes(declaredId ?? '');
    return {
      summary: orderGroups(summary, ownGroupId),
      isPublisher: false,
      absentGroupId: isAbsent ? declaredId : undefined,
    };
  }

  #formatGroups({ summary, isPublisher, absentGroupId }: TopicGroups, isOutdated: boolean): string {
    if (isPublisher) return readersText(summary, this.#l10n);
    if (absentGroupId !== undefined) return absentGroupText(absentGroupId, summary, this.#l10n, isOutdated);
    return consumerGroupsText(summary, this.#l10n, isOutdated);
  }

  /** Links to the next message of the first group, if that group needs attention. */
  #createMessageCommands(groups: TopicGroups | undefined): readonly vscode.Command[] {
    if (groups === undefined || groups.absentGroupId !== undefined) return [];
    const progress = groups.summary.groups[0]?.progress;
    const message = needsAttention(progress) ? findNotableMessage(progress) : undefined;
    if (message === undefined) return [];
    const title = this.#l10n.t('Open Message');
    const tooltip = messagePositionText(message, this.#l10n);
    return [{ title, tooltip, command: 'eddy.panel.open', arguments: [{ view: 'messages', ...message }] }];
  }

  #createCommand(
    topic: string,
    groups: TopicGroups | undefined,
    cluster: string,
    isOnlyOneOnLine: boolean,
  ): vscode.Command {
    const isDenied = groups === undefined && this.#watch.isDenied(topic);
    if (isDenied === undefined) return { title: this.#l10n.t('Looking up topic {0}…', topic), command: '' };
    if (isDenied) {
      const title = this.#l10n.t('{0}: {1}', topic, this.#l10n.t('no Describe permission'));
      return { title, tooltip: formatDeniedTopic(topic, this.#l10n), command: '' };
    }
    const warning = this.#watch.statusWarning(topic, this.#l10n);
    const text =
      groups === undefined
        ? this.#l10n.t('Topic not found on {0}: create it', cluster)
        : this.#formatGroups(groups, warning !== undefined);
    const title = joinLabels([warning, text]);
    return {
      title: isOnlyOneOnLine ? title : this.#l10n.t('{0}: {1}', topic, title),
      ...chooseLensAction(topic, groups?.summary, this.#l10n),
    };
  }
}
