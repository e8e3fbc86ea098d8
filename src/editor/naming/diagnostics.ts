/** Publishes the linter's findings as diagnostics, each on the affected segment of the topic name. */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/disposable.ts';
import type { FindingSeverity, NamingFinding } from '../../formats/naming/convention.ts';
import { isKafkaFile } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { manualLink } from '../common/manual.ts';
import { findingText } from './settings.ts';
import {
  type NameSources,
  occurrencesInKafkaFile,
  occurrencesInSourceFile,
  type TopicOccurrence,
} from './topicOccurrences.ts';

export const diagnosticSource = 'Eddy naming';

export class NamingDiagnostics implements vscode.Disposable {
  readonly #sources: NameSources;
  readonly #collection = vscode.languages.createDiagnosticCollection('eddy.naming');
  readonly #watch: DocumentWatch;
  readonly #disposables = new DisposableStore();

  constructor(sources: NameSources) {
    this.#sources = sources;
    this.#watch = new DocumentWatch({
      appliesTo: isKafkaFile,
      check: (document) => this.#checkKafkaFile(document),
      onClose: ({ uri }) => this.#updateSourceFile(uri),
    });
    this.#disposables.addAll(
      sources.topics.onDidChange(() => this.#watch.checkAll()),
      sources.conventions.onDidChange(() => this.#watch.checkAll()),
      sources.names.onDidChange((files) => {
        for (const uri of files) this.#updateSourceFile(uri);
      }),
    );
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#watch.dispose();
    this.#collection.dispose();
  }

  #checkKafkaFile(document: vscode.TextDocument): void {
    void this.#sources.topics.refresh();
    this.#collection.set(document.uri, this.#toDiagnostics(occurrencesInKafkaFile(document, this.#sources)));
  }

  #updateSourceFile(uri: vscode.Uri): void {
    const isOpenKafkaFile = vscode.workspace.textDocuments.some(
      (document) => isKafkaFile(document) && document.uri.toString() === uri.toString(),
    );
    if (!isOpenKafkaFile) {
      this.#collection.set(uri, this.#toDiagnostics(occurrencesInSourceFile(uri, this.#sources)));
    }
  }

  #toDiagnostics(occurrences: readonly TopicOccurrence[]): readonly vscode.Diagnostic[] {
    return occurrences.flatMap((occurrence) => toDiagnostics(occurrence, this.#sources));
  }
}

function toDiagnostics(occurrence: TopicOccurrence, { names }: NameSources): readonly vscode.Diagnostic[] {
  return occurrence.findings.map((finding) => {
    const diagnostic = new vscode.Diagnostic(
      findingRange(occurrence, finding),
      findingText(finding),
      toDiagnosticSeverity(finding.severity),
    );
    diagnostic.source = diagnosticSource;
    diagnostic.code = { value: finding.code, target: manualLink(`naming-rules.md#${finding.code}`) };
    const location = names.getCounterpart(occurrence.name);
    if (finding.counterpart !== undefined && location !== undefined) {
      diagnostic.relatedInformation = [
        new vscode.DiagnosticRelatedInformation(location, finding.counterpart.name),
      ];
    }
    return diagnostic;
  });
}

/**
 * Returns the range of the finding's segment. Uses the whole name if it is built from parts or the finding
 * has no segment.
 */
function findingRange({ range, isVerbatim }: TopicOccurrence, { start, end }: NamingFinding): vscode.Range {
  if (!isVerbatim || start === end) return range;
  return new vscode.Range(range.start.translate(0, start), range.start.translate(0, end));
}

function toDiagnosticSeverity(severity: FindingSeverity): vscode.DiagnosticSeverity {
  switch (severity) {
    case 'error':
      return vscode.DiagnosticSeverity.Error;
    case 'warning':
      return vscode.DiagnosticSeverity.Warning;
    case 'information':
      return vscode.DiagnosticSeverity.Information;
    case 'hint':
      return vscode.DiagnosticSeverity.Hint;
  }
}
