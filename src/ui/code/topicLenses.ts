/**
 * Links above the topic names of source files: who reads the topic and how far behind, or that the cluster
 * has no such topic. `.kafka` files have links of their own, and documentation is left in peace.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import { createFormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { PlacedName } from '../../lint/control.ts';
import { joinLabels } from '../../sidebar/labels.ts';
import { consumerGroupsText } from '../../sidebar/topicSummary.ts';
import { isKafkaFile } from '../common/blocks.ts';
import { zoneOptions } from '../common/timeZone.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import type { TopicWatch } from './topicWatch.ts';

const section = 'eddy.code';
/** A file with more names is a list, which nobody reads by its links. */
const mostLinks = 500;

export class TopicLenses implements vscode.CodeLensProvider, vscode.Disposable {
  readonly #names: WorkspaceNames;
  readonly #watch: TopicWatch;
  readonly #l10n = createFormattingLocalizer(vscode.l10n, vscode.env.language, zoneOptions);
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #disposables = new DisposableStore();
  /** What is on the screen, to draw again only what has changed. */
  #drawn = '';

  readonly onDidChangeCodeLenses = this.#changed.event;

  constructor(names: WorkspaceNames, watch: TopicWatch) {
    this.#names = names;
    this.#watch = watch;
    const look = () => this.#look();
    this.#disposables.addAll(
      vscode.window.onDidChangeVisibleTextEditors(look),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(section)) look();
      }),
      names.onDidChange(look),
      watch.onDidChange(look),
      this.#changed,
    );
    look();
  }

  provideCodeLenses(document: vscode.TextDocument): vscode.CodeLens[] {
    return this.#linksIn(document).map(
      ({ line, start, command }) => new vscode.CodeLens(new vscode.Range(line, start, line, start), command),
    );
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #look(): void {
    const documents = vscode.window.visibleTextEditors.map(({ document }) => document);
    const places = documents.flatMap((document) => this.#placesIn(document));
    this.#watch.want(new Set(places.map(({ name }) => name)));
    const drawn = JSON.stringify(documents.map((one) => [one.uri.toString(), this.#linksIn(one)]));
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    this.#changed.fire();
  }

  #placesIn(document: vscode.TextDocument): readonly PlacedName[] {
    const isWanted = vscode.workspace.getConfiguration(section, document.uri).get('topicLenses', true);
    if (!isWanted || isKafkaFile(document)) return [];
    return this.#names
      .namesIn(document.uri)
      .filter(({ mention }) => !mention)
      .slice(0, mostLinks);
  }

  #linksIn(document: vscode.TextDocument) {
    const { cluster } = this.#watch;
    if (cluster === undefined) return [];
    const places = this.#placesIn(document);
    const onLine = new Map<number, number>();
    for (const { line } of places) onLine.set(line, (onLine.get(line) ?? 0) + 1);
    return places.map(({ name, line, start }) => {
      return { line, start, command: this.#command(name, cluster, onLine.get(line) === 1) };
    });
  }

  #command(topic: string, cluster: string, isAlone: boolean): vscode.Command {
    const facts = this.#watch.facts(topic);
    const said =
      facts === undefined
        ? this.#l10n.t('Topic not found on {0}: create it', cluster)
        : consumerGroupsText(facts, this.#l10n);
    const title = joinLabels([this.#watch.caveat(this.#l10n), said]);
    return {
      title: isAlone ? title : this.#l10n.t('{0}: {1}', topic, title),
      tooltip:
        facts === undefined
          ? this.#l10n.t('Create topic {0}', topic)
          : this.#l10n.t('Show topic {0} in the Kafka view', topic),
      command: facts === undefined ? 'eddy.topic.create' : 'eddy.topic.reveal',
      arguments: [topic],
    };
  }
}
