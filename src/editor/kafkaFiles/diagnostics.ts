/**
 * Diagnostics and quick fixes for `.kafka` files, including topics that do not exist on the connected
 * cluster. `kafkaFile/` finds the problems, and `editor/naming/` checks the topic names.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import { forEachInSlices } from '../../base/async/slices.ts';
import { appendClusterName } from '../../client/clusterName.ts';
import { formatDeniedTopic } from '../../client/explainDeniedTopics.ts';
import { callsFunctions, findBlockProblems, findFileProblems } from '../../formats/kafkaFile/findProblems.ts';
import { getQuickFixes } from '../../formats/kafkaFile/service/fixes.ts';
import {
  findProperty,
  type KafkaFile,
  type KafkaFileProblem,
  type QuickFix,
  shiftSpan,
} from '../../formats/kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../formats/kafkaFile/template.ts';
import { clusterAt } from '../../formats/kafkaFile/variables/definitions.ts';
import { expressionProblems } from '../../services/run/expectations/expressions.ts';
import { localizeProblem } from '../../services/run/formatRecord.ts';
import { checkClusterGuard } from '../../services/run/preconditions.ts';
import type { TemplateFunctionLoader } from '../../services/run/templates.ts';
import { isKafkaFile, parseDocument } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
import { spanToRange } from '../common/openBlock.ts';
import { toDiagnosticSeverity } from '../naming/diagnostics.ts';
import { commandAction } from '../naming/quickFixes.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import type { LensOwner } from './lensOwner.ts';

const source = 'Eddy';
const unknownTopicCode = 'topic-unknown';
const deniedTopicCode = 'topic-denied';
/** VS Code shows at most this many diagnostics for one file. */
const maxDiagnostics = 1000;
/**
 * A file with more blocks than this is checked in time slices, so that the extension host stays responsive.
 */
const maxSyncBlocks = 1000;

export class KafkaFileDiagnostics implements vscode.CodeActionProvider, vscode.Disposable {
  readonly #dependencies: KafkaFileDependencies;
  readonly #templates: TemplateFunctionLoader;
  readonly #lensOwner: LensOwner;
  readonly #collection = new FileDiagnostics('eddy.kafkaFile');
  readonly #watch: DocumentWatch;
  readonly #disposables = new DisposableStore();

  constructor(dependencies: KafkaFileDependencies, templates: TemplateFunctionLoader, lensOwner: LensOwner) {
    this.#dependencies = dependencies;
    this.#templates = templates;
    this.#lensOwner = lensOwner;
    this.#watch = new DocumentWatch({
      appliesTo: isKafkaFile,
      check: (document) => void this.#check(document),
      onClose: (document) => this.#collection.delete(document.uri),
    });
    const checkAll = () => this.#watch.checkAll();
    this.#disposables.addAll(dependencies.topics.onDidChange(checkAll), lensOwner.onDidChange(checkAll));
  }

  provideCodeActions(
    document: vscode.TextDocument,
    _range: vscode.Range,
    { diagnostics }: vscode.CodeActionContext,
  ): vscode.CodeAction[] {
    const problems = findFileProblems(parseDocument(document), this.#templates.loaded);
    return diagnostics
      .filter((diagnostic) => diagnostic.source === source)
      .flatMap((diagnostic) => {
        if (diagnostic.code === deniedTopicCode) return [createRetryAction(diagnostic)];
        if (diagnostic.code === unknownTopicCode)
          return [createTopicAction(document, diagnostic, this.#dependencies)];
        return fixActions(document, diagnostic, problems, this.#templates.loaded);
      });
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#watch.dispose();
    this.#collection.dispose();
  }

  async #check(document: vscode.TextDocument): Promise<void> {
    void this.#lensOwner.promptOnce();
    if (!this.#lensOwner.isEddy) {
      this.#collection.delete(document.uri);
      return;
    }
    void this.#dependencies.topics.refresh();
    const file = parseDocument(document);
    if (this.#templates.loaded === undefined && callsFunctions(file)) {
      void this.#templates.load().then(() => this.#watch.checkAll());
    }
    const functions = this.#templates.loaded;
    if (file.blocks.length > maxSyncBlocks) {
      const isCurrent = () => !document.isClosed && parseDocument(document) === file;
      await forEachInSlices(file.blocks, ({ block }) => findBlockProblems(block, functions), isCurrent);
      if (!isCurrent()) return;
    }
    const problems = limitProblems([...findFileProblems(file, functions), ...expressionProblems(file)]);
    const diagnostics = problems.map((problem) => toDiagnostic(document, problem));
    this.#collection.set(document.uri, [...diagnostics, ...this.#unknownTopicDiagnostics(document, file)]);
  }

  #unknownTopicDiagnostics(document: vscode.TextDocument, file: KafkaFile): readonly vscode.Diagnostic[] {
    const { topics } = this.#dependencies;
    if (!topics.isLoaded) {
      return [];
    }
    const profile = this.#dependencies.clusters.current?.service.profile;
    const existingTopics = new Set(topics.current);
    const unknownTopics = file.blocks.flatMap((entry) => {
      const topic = findProperty(entry.block, 'topic')?.value;
      if (!topic?.text || topic.text.includes('{{') || existingTopics.has(topic.text)) return [];
      const usesOtherCluster = profile && checkClusterGuard(clusterAt(file, entry), profile, vscode.l10n);
      return usesOtherCluster ? [] : [shiftSpan(topic, entry.start)];
    });
    const checked = unknownTopics
      .slice(0, maxDiagnostics)
      .filter(({ text }) => topics.isDenied(text) !== undefined);
    return checked.map((topic) => {
      const { message, severity } = this.#describeUnknownTopic(topic.text);
      const diagnostic = new vscode.Diagnostic(spanToRange(document, topic), message, severity);
      diagnostic.source = source;
      diagnostic.code = topics.isDenied(topic.text) ? deniedTopicCode : unknownTopicCode;
      return diagnostic;
    });
  }

  #describeUnknownTopic(name: string): {
    readonly message: string;
    readonly severity: vscode.DiagnosticSeverity;
  } {
    if (this.#dependencies.topics.isDenied(name))
      return { message: formatDeniedTopic(name, vscode.l10n), severity: vscode.DiagnosticSeverity.Warning };
    switch (this.#dependencies.clusters.autoCreatesTopics) {
      case true:
        return {
          message: vscode.l10n.t(
            'Topic "{0}" does not exist. Publishing the first message creates it.',
            name,
          ),
          severity: vscode.DiagnosticSeverity.Information,
        };
      case false:
        return {
          message: vscode.l10n.t(
            'Topic "{0}" does not exist, and the cluster does not create topics automatically. Create it first.',
            name,
          ),
          severity: vscode.DiagnosticSeverity.Error,
        };
      case undefined:
        return {
          message: vscode.l10n.t(
            'Topic "{0}" does not exist. Create it first, unless the cluster creates topics automatically.',
            name,
          ),
          severity: vscode.DiagnosticSeverity.Warning,
        };
    }
  }
}

/** Limits the problems to `maxDiagnostics`. If there are too many, errors take priority. */
function limitProblems(problems: readonly KafkaFileProblem[]): readonly KafkaFileProblem[] {
  if (problems.length <= maxDiagnostics) return problems;
  const isError = ({ severity }: KafkaFileProblem) => severity === 'error';
  return [...problems.filter(isError), ...problems.filter((problem) => !isError(problem))].slice(
    0,
    maxDiagnostics,
  );
}

function toDiagnostic(document: vscode.TextDocument, problem: KafkaFileProblem): vscode.Diagnostic {
  const diagnostic = new vscode.Diagnostic(
    spanToRange(document, problem),
    localizeProblem(problem, vscode.l10n),
    toDiagnosticSeverity(problem.severity),
  );
  diagnostic.source = source;
  diagnostic.code = problem.code;
  if (problem.code === 'tombstone-value') {
    diagnostic.tags = [vscode.DiagnosticTag.Unnecessary];
  }
  return diagnostic;
}

function fixActions(
  document: vscode.TextDocument,
  diagnostic: vscode.Diagnostic,
  problems: readonly KafkaFileProblem[],
  functions: TemplateFunctions | undefined,
): readonly vscode.CodeAction[] {
  return problems.flatMap((problem) => {
    if (problem.code !== diagnostic.code || !spanToRange(document, problem).isEqual(diagnostic.range)) {
      return [];
    }
    return getQuickFixes(parseDocument(document), problem, functions).map((fix, index) =>
      fixAction(document, diagnostic, fix, index === 0),
    );
  });
}

function fixAction(
  document: vscode.TextDocument,
  diagnostic: vscode.Diagnostic,
  fix: QuickFix,
  isPreferred: boolean,
): vscode.CodeAction {
  const title = vscode.l10n.t(fix.title, ...fix.values);
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.diagnostics = [diagnostic];
  action.isPreferred = isPreferred;
  action.edit = new vscode.WorkspaceEdit();
  action.edit.replace(document.uri, spanToRange(document, fix), fix.newText);
  return action;
}

function createRetryAction(diagnostic: vscode.Diagnostic): vscode.CodeAction {
  return { ...commandAction(vscode.l10n.t('Try again'), 'eddy.refresh', []), diagnostics: [diagnostic] };
}

function createTopicAction(
  document: vscode.TextDocument,
  diagnostic: vscode.Diagnostic,
  { clusters }: KafkaFileDependencies,
): vscode.CodeAction {
  const topic = document.getText(diagnostic.range);
  const profile = clusters.current?.service.profile;
  const title = appendClusterName(vscode.l10n.t('Create topic {0}', topic), profile, vscode.l10n);
  return { ...commandAction(title, 'eddy.kafkaFile.createTopic', [topic]), diagnostics: [diagnostic] };
}
