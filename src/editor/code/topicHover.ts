/**
 * The hover for a topic name in source code. It shows how the name was resolved, plus the topic's size,
 * consumer groups and links. The cluster data is available only in files with code lenses, because only the
 * lenses start the polling.
 */

import * as vscode from 'vscode';
import { describeNoReaders } from '../../base/kafka/completeness.ts';
import {
  describeTemporaryGroups,
  explainUnsubscribed,
} from '../../cluster/diagnosis/progress/describeProgress.ts';
import { joinLabels } from '../../views/sidebar/labels.ts';
import { progressTooltipLines } from '../../views/sidebar/lagLabels.ts';
import { topicGroupText } from '../../views/sidebar/topicItems.ts';
import { orderGroups, type TopicSummary, topicSizeText } from '../../views/sidebar/topicSummary.ts';
import { isKafkaFile } from '../common/blocks.ts';
import { escapeMarkdown } from '../common/escapeMarkdown.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { type NameSources, occurrencesInDocument, type TopicOccurrence } from '../naming/topicOccurrences.ts';
import { findNearestUse, type ListenerStates } from './listenerStates.ts';
import type { TopicWatch } from './topicWatch.ts';

export class TopicHover implements vscode.HoverProvider {
  readonly #sources: NameSources;
  readonly #watch: TopicWatch;
  readonly #listeners: ListenerStates;
  readonly #l10n = vsCodeDialogs.l10n;

  constructor(sources: NameSources, watch: TopicWatch, listeners: ListenerStates) {
    this.#sources = sources;
    this.#watch = watch;
    this.#listeners = listeners;
  }

  provideHover(document: vscode.TextDocument, position: vscode.Position): vscode.Hover | undefined {
    // `.kafka` files have their own hover, which uses the cluster of each block.
    if (isKafkaFile(document)) return undefined;
    const reference = occurrencesInDocument(document, this.#sources).find(({ range }) =>
      range.contains(position),
    );
    if (reference === undefined) return undefined;
    const texts = this.#clusterTexts(document.uri, reference);
    if (reference.through !== undefined) texts.push(this.#originText(reference.name, reference.through));
    return texts.length === 0 ? undefined : new vscode.Hover(texts, reference.range);
  }

  #clusterTexts(uri: vscode.Uri, { name, range }: TopicOccurrence): vscode.MarkdownString[] {
    const { cluster } = this.#watch;
    if (cluster === undefined) return [];
    const summary = this.#watch.getSummary(name);
    const use = findNearestUse(this.#sources.names.usesIn(uri), name, range.start.line);
    const { ownGroupId, unsubscribedService } = this.#listeners.get(uri, use, summary);
    const texts: vscode.MarkdownString[] = [];
    if (unsubscribedService !== undefined)
      texts.push(
        new vscode.MarkdownString(escapeMarkdown(explainUnsubscribed(unsubscribedService, name, this.#l10n))),
      );
    if (summary !== undefined)
      texts.push(this.#summaryText(name, cluster, orderGroups(summary, ownGroupId)), topicLinks(name));
    return texts;
  }

  #originText(topic: string, { name, path }: NonNullable<TopicOccurrence['through']>): vscode.MarkdownString {
    const file = path.slice(path.lastIndexOf('/') + 1);
    const text = this.#l10n.t('Topic {0}, found through {1} in {2}', topic, name, file);
    return new vscode.MarkdownString(escapeMarkdown(text));
  }

  #summaryText(topic: string, cluster: string, summary: TopicSummary): vscode.MarkdownString {
    const warning = this.#watch.statusWarning(topic, this.#l10n);
    const title = joinLabels([this.#l10n.t('{0} on {1}', topic, cluster), warning]);
    const blocks = [title, topicSizeText(summary, this.#l10n)].map(escapeMarkdown);
    const items = summary.groups.map((topicGroup) => {
      const lines = [
        this.#l10n.t('{0}: {1}', topicGroup.group.groupId, topicGroupText(topicGroup, this.#l10n)),
        ...progressTooltipLines(topicGroup.progress, topicGroup.partitions, this.#l10n),
      ];
      return `- ${lines.map(escapeMarkdown).join('  \n  ')}`;
    });
    if (summary.folded?.length) items.push(`- ${describeTemporaryGroups(summary.folded.length, this.#l10n)}`);
    if (items.length > 0) blocks.push(items.join('\n'));
    else blocks.push(escapeMarkdown(describeNoReaders(summary.groupCompleteness, this.#l10n)));
    if (items.length > 0 && summary.groupCompleteness !== 'complete')
      blocks.push(escapeMarkdown(this.#l10n.t('Other groups may also read this topic.')));
    return new vscode.MarkdownString(blocks.join('\n\n'));
  }
}

export function topicLinks(topic: string): vscode.MarkdownString {
  const links = [
    [vscode.l10n.t('Show in Kafka View'), 'eddy.topic.reveal', topic],
    [vscode.l10n.t('View Messages'), 'eddy.topic.messages', { topic }],
    [vscode.l10n.t('Publish'), 'eddy.topic.publish', { topic }],
  ] as const;
  const text = new vscode.MarkdownString(
    links
      .map(
        ([title, command, argument]) =>
          `[${title}](command:${command}?${encodeURIComponent(JSON.stringify([argument]))})`,
      )
      .join(' · '),
  );
  text.isTrusted = { enabledCommands: links.map(([, command]) => command) };
  return text;
}
