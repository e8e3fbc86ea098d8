/**
 * Fetches the facts for a place in a `.kafka` file from the block's cluster and the workspace. Answers are
 * kept for a moment, and typing never waits long for one: what is late or fails is left out. The tree tells
 * when a cluster does not answer.
 */

import { relative, sep } from 'node:path';
import * as vscode from 'vscode';
import { DisposableStore } from '../../../base/disposable.ts';
import { createFormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { RecordDecoder } from '../../../client/schemas/recordDecoder.ts';
import type { RegistryService } from '../../../client/schemas/registryService.ts';
import { choiceFor } from '../../../client/schemas/topicChoices.ts';
import { findSchemaUses } from '../../../kafkaFile/schemaUses.ts';
import type { CursorContext } from '../../../kafkaFile/service/cursorContext.ts';
import type { FullServiceData, ServiceData } from '../../../kafkaFile/service/serviceData.ts';
import { findProperty } from '../../../kafkaFile/syntax.ts';
import { clusterAt } from '../../../kafkaFile/variables/definitions.ts';
import { findRowFile } from '../../../kafkaFile/variables/rows.ts';
import { scopeAt } from '../../../kafkaFile/variables/scope.ts';
import { substituteText } from '../../../kafkaFile/variables/substitute.ts';
import { readRowFile } from '../../../run/rowFile.ts';
import { newVariables } from '../../../run/variables.ts';
import { readWorkspaceSchemaChoices } from '../../common/schemaChoices.ts';
import { timeZoneOptions } from '../../common/timeZone.ts';
import { fileAccessOf, workspaceEncoder } from '../../schemas/encoders.ts';
import type { KafkaFileDependencies } from '../dependencies.ts';
import type { ClusterName, WorkspaceEnvironments } from '../environments.ts';
import { lastMessages, topicLines, topicShapes } from './clusterFacts.ts';

interface Question {
  readonly uri: vscode.Uri;
  readonly context: CursorContext;
  /** The one that the block names, else the selected one. */
  readonly cluster: ClusterName;
  readonly isSelected: boolean;
  readonly registry: RegistryService | undefined;
}

type Finders = {
  readonly [Name in keyof FullServiceData]: (
    question: Question,
  ) => ServiceData[Name] | Promise<ServiceData[Name]>;
};

const freshMilliseconds = 5000;
const mostFiles = 500;

export class FactFinder implements vscode.Disposable {
  readonly #dependencies: KafkaFileDependencies;
  readonly #environments: WorkspaceEnvironments;
  readonly #recent = new Map<string, Promise<unknown>>();
  readonly #disposables = new DisposableStore();

  readonly #finders: Finders = {
    now: () => Date.now(),
    functions: () => this.#dependencies.templates.load(),
    clusters: () =>
      this.#dependencies.clusters.choices.all.map(({ id, name }) => (id === 'embedded' ? id : name)),
    topics: (question) => this.#ask(question, 'topics', topicShapes),
    groups: (question) =>
      this.#ask(question, 'groups', async (service) =>
        (await service.groups()).map(({ groupId }) => groupId).sort(),
      ),
    subjects: ({ registry }) => registry && this.#once('subjects', () => registry.subjects()),
    topic: (question) => this.#topic(question),
    messages: (question) => this.#messages(question),
    schema: (question) => this.#schema(question),
    files: ({ uri }) => this.#once(['files', uri.path], () => filesAround(uri)),
    columns: (question) => this.#columns(question),
    environment: async ({ uri, cluster }) => {
      const { values, secrets } = await this.#environments.of(uri, cluster);
      return new Map<string, string | undefined>([
        ...values,
        ...secrets.map((name) => [name, undefined] as const),
      ]);
    },
  };

  constructor(dependencies: KafkaFileDependencies, environments: WorkspaceEnvironments) {
    this.#dependencies = dependencies;
    this.#environments = environments;
    const forget = () => this.#recent.clear();
    this.#disposables.addAll(
      dependencies.clusters.onDidChange(forget),
      dependencies.topics.onDidChange(forget),
    );
  }

  /**
   * @param patience in milliseconds; `isLate` when something took longer, so that asking again brings more
   */
  async find(
    uri: vscode.Uri,
    context: CursorContext,
    needed: readonly (keyof ServiceData)[],
    patience = 2000,
  ): Promise<{ readonly facts: ServiceData; readonly isLate: boolean }> {
    const question = this.#question(uri, context);
    const facts: ServiceData = {};
    const all = Promise.allSettled(
      needed.map(async (name) => Object.assign(facts, { [name]: await this.#finders[name](question) })),
    );
    const isLate = await new Promise<boolean>((resolve) => {
      const timer = setTimeout(resolve, patience, true);
      void all.then(() => resolve(false)).finally(() => clearTimeout(timer));
    });
    return { facts, isLate };
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #question(uri: vscode.Uri, context: CursorContext): Question {
    const { choices, current } = this.#dependencies.clusters;
    const wanted = clusterAt(context.file, context.file.blocks[context.index]) ?? choices.selected;
    const isWanted = (text: string): boolean => text.toLowerCase() === wanted.toLowerCase();
    const known = [...(current ? [current.service.profile] : []), ...choices.all];
    const cluster = known.find(({ id, name }) => isWanted(id) || isWanted(name)) ?? {
      id: wanted,
      name: wanted,
    };
    const isSelected = cluster === current?.service.profile || cluster.id === choices.selected;
    return { uri, context, cluster, isSelected, registry: isSelected ? current?.registry : undefined };
  }

  async #topic(question: Question): Promise<ServiceData['topic']> {
    const name = await this.#topicName(question);
    const topics = await this.#finders.topics(question);
    if (name === undefined || topics === undefined) return undefined;
    const layout = topics.find((one) => one.name === name);
    const l10n = createFormattingLocalizer(vscode.l10n, vscode.env.language, timeZoneOptions);
    const lines =
      layout && (await this.#ask(question, `topic ${name}`, (service) => topicLines(service, name, l10n)));
    return {
      name,
      cluster: question.cluster.name,
      isSelected: question.isSelected,
      layout,
      lines: lines ?? [],
    };
  }

  async #messages(question: Question): Promise<ServiceData['messages']> {
    const topic = await this.#topicName(question);
    if (topic === undefined) return undefined;
    return await this.#ask(question, `messages ${topic}`, async (service) => {
      const team = await readWorkspaceSchemaChoices();
      const choices = { key: choiceFor(team, topic, 'key'), value: choiceFor(team, topic, 'value') };
      const decoder = new RecordDecoder({
        registry: question.registry,
        l10n: vscode.l10n,
        choices,
        skipsLarge: true,
      });
      return await lastMessages(service, topic, decoder);
    });
  }

  async #schema(question: Question): Promise<ServiceData['schema']> {
    const { uri, context, registry, cluster } = question;
    const side = context.owner === 'key' ? 'key' : 'value';
    const use = context.block && findSchemaUses(context.block).find((one) => one.side === side);
    if (use === undefined) return undefined;
    const request = { ...use.format, topic: (await this.#topicName(question)) ?? use.topic, side: use.side };
    const loaded = await this.#once([request, cluster.id, uri.path], () =>
      workspaceEncoder(request, registry, uri),
    );
    return loaded.failure ? loaded.local : loaded.encoder;
  }

  async #columns({ uri, context: { block } }: Question): Promise<ServiceData['columns']> {
    const path = block && findRowFile(block)?.text;
    if (path === undefined) return undefined;
    const read = await this.#once(['rows', uri.path, path], () => readRowFile(path, fileAccessOf(uri)));
    return 'columns' in read ? read.columns : undefined;
  }

  /** undefined where it is known only in a run. */
  async #topicName({ uri, context: { file, index }, cluster }: Question): Promise<string | undefined> {
    const at = file.blocks[index];
    const written = at && findProperty(at.block, 'topic')?.value.text;
    if (at === undefined || !written) return undefined;
    const variables = newVariables({ environment: await this.#environments.of(uri, cluster) });
    const filled = substituteText(written, scopeAt(file, at, variables));
    return 'value' in filled ? filled.value : undefined;
  }

  /** In Restricted Mode, a file does not make Eddy connect to a cluster that is not selected. */
  #ask<T>(
    { cluster, isSelected }: Question,
    what: string,
    ask: (service: ClusterService) => Promise<T>,
  ): Promise<T | undefined> {
    const { clusters } = this.#dependencies;
    return this.#once([cluster.id, what], async () => {
      if (isSelected) return clusters.current && (await ask(clusters.current.service));
      const mayConnect =
        vscode.workspace.isTrusted && clusters.choices.all.some(({ id }) => id === cluster.id);
      const borrowed = mayConnect ? await clusters.borrow(cluster.id) : undefined;
      return borrowed && (await ask(borrowed.service).finally(() => borrowed.close()));
    });
  }

  /** @param key all that the answer depends on, as plain data */
  #once<T>(key: unknown, load: () => Promise<T>): Promise<T> {
    const name = JSON.stringify(key);
    const known = this.#recent.get(name);
    if (known !== undefined) return known as Promise<T>;
    const loaded = load().finally(() =>
      setTimeout(() => this.#recent.delete(name), freshMilliseconds).unref(),
    );
    this.#recent.set(name, loaded);
    return loaded;
  }
}

/** Schemas and rows of the workspace folder, the nearest first. */
async function filesAround(document: vscode.Uri): Promise<readonly string[]> {
  const { folder } = fileAccessOf(document);
  const workspace = vscode.workspace.getWorkspaceFolder(document);
  // Searched apart, so that many JSON files do not crowd out the others.
  const searches = ['*.{avsc,proto,csv,tsv,jsonl,ndjson}', '*.json'].map((names) =>
    vscode.workspace.findFiles(
      new vscode.RelativePattern(workspace ?? folder, workspace ? `**/${names}` : names),
      '**/{node_modules,target,build,dist,.*}/**',
      mostFiles,
    ),
  );
  return (await Promise.all(searches))
    .flat()
    .map(({ fsPath }) => relative(folder, fsPath).split(sep))
    .sort((one, other) => one.length - other.length)
    .map((steps) => steps.join('/'));
}
