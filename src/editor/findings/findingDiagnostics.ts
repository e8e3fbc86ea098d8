/** Shows findings in the Problems panel, at their listener or producer, with their actions as quick fixes. */
import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { DisplayedFinding } from '../../services/clusters/live/displayedFinding.ts';
import type { LiveFindings } from '../../services/clusters/live/liveFindings.ts';
import type { LiveFlow } from '../../views/dashboard/flow/liveFlow.ts';
import { createFindingLocator, type ServiceCodeLocation } from '../code/findingLocations.ts';
import { manualLink } from '../common/manual.ts';
import { type NameSources, occurrencesInDocument } from '../naming/topicOccurrences.ts';
import { findingQuickFixes } from './findingQuickFixes.ts';

interface Marker {
  readonly uri: vscode.Uri;
  readonly finding: DisplayedFinding;
  readonly diagnostic: vscode.Diagnostic;
}

export class FindingDiagnostics implements vscode.CodeActionProvider, vscode.Disposable {
  readonly #findings: LiveFindings;
  readonly #sources: NameSources;
  readonly #flow: LiveFlow;
  readonly #collection = vscode.languages.createDiagnosticCollection('eddy.findings');
  readonly #disposables = new DisposableStore();
  #markers: readonly Marker[] = [];
  /** Identifies the latest update, so that an earlier one cannot overwrite its result. */
  #version = 0;

  constructor(findings: LiveFindings, sources: NameSources, flow: LiveFlow) {
    const { names, conventions } = sources;
    this.#findings = findings;
    this.#sources = sources;
    this.#flow = flow;
    this.#disposables.addAll(
      this.#collection,
      findings.onDidChange(() => {
        if (findings.state.findings.length > 0) names.startScan();
        conventions.setSimilarTopics(listSimilarTopics(findings.state.findings));
        void this.#update();
      }),
      flow.onDidChange(() => void this.#update()),
      names.onDidChange(() => void this.#update()),
    );
  }

  provideCodeActions(document: vscode.TextDocument, range: vscode.Range): vscode.CodeAction[] {
    const markers = this.#markers.filter(
      ({ uri, diagnostic }) =>
        uri.toString() === document.uri.toString() && diagnostic.range.intersection(range) !== undefined,
    );
    if (markers.length === 0) return [];
    const occurrences = occurrencesInDocument(document, this.#sources).filter(
      (occurrence) => occurrence.range.intersection(range) !== undefined,
    );
    const context = { originOf: (name: string) => this.#sources.conventions.getOrigin(name) };
    return markers.flatMap(({ finding, diagnostic }) =>
      findingQuickFixes(finding, occurrences, context).map((action) => ({
        ...action,
        diagnostics: [diagnostic],
      })),
    );
  }

  dispose(): void {
    this.#version++;
    this.#disposables.dispose();
  }

  async #update(): Promise<void> {
    const version = ++this.#version;
    const { findings } = this.#findings.state;
    const markers: Marker[] = [];
    if (findings.length > 0) {
      const locate = createFindingLocator(this.#sources.names, this.#flow.owners);
      for (const finding of findings) {
        markers.push(...toMarkers(finding, await locate(finding.subject)));
        if (version !== this.#version) return;
      }
    }
    // VS Code cancels a pending Quick Fix whenever diagnostics are set, even if they are the same.
    if (serialize(markers) === serialize(this.#markers)) return;
    // An entry without diagnostics clears its file. VS Code merges the entries that follow it.
    this.#collection.set([
      ...this.#markers.map(({ uri }): [vscode.Uri, undefined] => [uri, undefined]),
      ...markers.map(({ uri, diagnostic }): [vscode.Uri, vscode.Diagnostic[]] => [uri, [diagnostic]]),
    ]);
    this.#markers = markers;
  }
}

function listSimilarTopics(findings: readonly DisplayedFinding[]): ReadonlyMap<string, string> {
  const similarTopics = new Map<string, string>();
  for (const { subject, similarTopic } of findings)
    if (subject.topic !== undefined && similarTopic !== undefined)
      similarTopics.set(subject.topic, similarTopic);
  return similarTopics;
}

function serialize(markers: readonly Marker[]): string {
  return JSON.stringify(
    markers.map(({ uri, finding, diagnostic: { range, relatedInformation } }) => [
      uri.toString(),
      finding,
      range,
      relatedInformation?.map(({ location }) => [location.uri.toString(), location.range]),
    ]),
  );
}

/** Returns no marker if several services match equally well, because it could blame the wrong one. */
function toMarkers(finding: DisplayedFinding, [first, ...others]: readonly ServiceCodeLocation[]): Marker[] {
  if (first === undefined || others.some(({ service }) => service !== first.service)) return [];
  const { rule, severity, message, fix } = finding;
  const { Error: error, Warning: warning } = vscode.DiagnosticSeverity;
  const diagnostic = new vscode.Diagnostic(
    first.range,
    `${message}\n${fix}`,
    severity === 'error' ? error : warning,
  );
  diagnostic.source = 'Eddy';
  diagnostic.code = { value: rule, target: manualLink(`diagnosis.md#${rule}`) };
  diagnostic.relatedInformation = others.map(({ uri, range }) => ({
    location: new vscode.Location(uri, range),
    message: vscode.l10n.t('The cause may also be here.'),
  }));
  return [{ uri: first.uri, finding, diagnostic }];
}
