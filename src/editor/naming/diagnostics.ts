/** Publishes the linter's findings as one diagnostic per occurrence of a topic name. */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { FindingSeverity } from '../../formats/naming/convention.ts';
import { type MergedFinding, mergeFindings } from '../../formats/naming/mergeFindings.ts';
import { isKafkaFile } from '../common/blocks.ts';
import { DocumentWatch } from '../common/documentWatch.ts';
import { FileDiagnostics } from '../common/fileDiagnostics.ts';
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
  readonly #collection = new FileDiagnostics('eddy.naming');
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
    return occurrences.flatMap((occurrence) => toDiagnostic(occurrence, this.#sources) ?? []);
  }
}

function toDiagnostic(occurrence: TopicOccurrence, { names }: NameSources): vscode.Diagnostic | undefined {
  const merged = mergeFindings(occurrence.name, occurrence.findings);
  if (merged === undefined) return undefined;
  const { primary, findings } = merged;
  const diagnostic = new vscode.Diagnostic(
    findingRange(occurrence, merged),
    findings.map(findingText).join('\n'),
    toDiagnosticSeverity(primary.severity),
  );
  diagnostic.source = diagnosticSource;
  diagnostic.code = { value: primary.code, target: manualLink(`naming-rules.md#${primary.code}`) };
  const [counterpart] = findings.flatMap((finding) => finding.counterpart ?? []);
  const location = names.getCounterpart(occurrence.name);
  if (counterpart !== undefined && location !== undefined) {
    diagnostic.relatedInformation = [new vscode.DiagnosticRelatedInformation(location, counterpart.name)];
  }
  return diagnostic;
}

/** Returns the range of the affected segments, or of the whole name if it is built from parts. */
function findingRange({ range, isVerbatim }: TopicOccurrence, { start, end }: MergedFinding): vscode.Range {
  if (!isVerbatim) return range;
  return new vscode.Range(range.start.translate(0, start), range.start.translate(0, end));
}

export function toDiagnosticSeverity(severity: FindingSeverity): vscode.DiagnosticSeverity {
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
