/**
 * Checks topic names for the tree, Create Topic and the dashboard, with the same convention as in the editor.
 * The rules themselves are in `naming/`.
 */
import * as vscode from 'vscode';
import { getRulerSegments } from '../../formats/naming/check.ts';
import { omitConventionFindings, summarizeViolations } from '../../formats/naming/checkNewName.ts';
import type { NamingFinding } from '../../formats/naming/convention.ts';
import { clusterUsesConvention } from '../../formats/naming/conventionUse.ts';
import { withQualifier } from '../../formats/naming/suggestionIndex.ts';
import type { TopicNameProblem } from '../../views/dashboard/dashboardProtocol.ts';
import type { TopicNameRules } from '../../views/dashboard/publish/inspectDraft.ts';
import type { LessonNameRules } from '../../views/learn/lessons/names.ts';
import type { NameRules } from '../../views/sidebar/nameChoices.ts';
import { NamingWarningCache } from '../../views/sidebar/namingWarningCache.ts';
import type { NamingWarning } from '../../views/sidebar/topicItems.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { Conventions } from './conventions.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

export class TopicNaming implements TopicNameRules, vscode.Disposable {
  readonly #conventions: Conventions;
  readonly #warnings: NamingWarningCache;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #listener: vscode.Disposable;
  /** Whether the project follows or configures a convention. Undefined if its files do not show that. */
  #conventionUse: boolean | undefined;

  /** Fires when the warnings for topics may have changed. */
  readonly onDidChange = this.#changed.event;

  constructor(conventions: Conventions, names: WorkspaceNames) {
    this.#conventions = conventions;
    const l10n = vsCodeDialogs.l10n;
    this.#warnings = new NamingWarningCache((name, existing) => this.#listFindings(name, existing), l10n);
    const readUse = (): boolean | undefined => conventions.isConfigured() || names.conventionUse;
    const update = (): void => {
      this.#conventionUse = readUse();
      this.#warnings.clear();
      this.#changed.fire();
    };
    update();
    this.#listener = vscode.Disposable.from(
      conventions.onDidChange(update),
      names.onDidChange(() => {
        if (readUse() !== this.#conventionUse) update();
      }),
    );
  }

  usesConvention(allTopics: readonly string[]): boolean {
    return this.#conventionUse ?? clusterUsesConvention(allTopics);
  }

  getWarning(topic: string, allTopics: readonly string[]): NamingWarning | undefined {
    return this.#warnings.get(topic, allTopics);
  }

  /** Returns the current rules for new topic names. */
  rules(): Omit<NameRules, 'existing'> {
    const conventions = this.#conventions;
    return {
      enforce: conventions.isEnforced(),
      check: (name, existing) => conventions.check(name, existing),
    };
  }

  /** Checks a name for the dashboard's form. Returns null if there is nothing to report. */
  check(name: string, existing: readonly string[]): TopicNameProblem | null {
    return this.#summarize(name, existing, this.#listFindings(name, existing));
  }

  /** The lesson teaches the convention, also in a project that does not follow it. */
  getLessonRules(): LessonNameRules {
    return {
      getConvention: () => this.#conventions.get(),
      check: (name, existing) => this.#summarize(name, existing, this.#conventions.check(name, existing)),
      validateCreation: (name, existing) => this.validateCreation(name, existing),
    };
  }

  #summarize(
    name: string,
    existing: readonly string[],
    findings: readonly NamingFinding[],
  ): TopicNameProblem | null {
    const conventions = this.#conventions;
    const summary = summarizeViolations(name, findings, vscode.l10n);
    if (summary === undefined) return null;
    const segments = getRulerSegments(name, conventions.get(), conventions.context(name, existing));
    return { ...summary, segments: withQualifier(segments, findings) };
  }

  /** Returns an error message if a topic with this name must not be created. */
  validateCreation(name: string, existing: readonly string[]): string | undefined {
    return this.#conventions.validateNewName(name, existing);
  }

  dispose(): void {
    this.#listener.dispose();
    this.#changed.dispose();
  }

  #listFindings(name: string, existing: readonly string[]): readonly NamingFinding[] {
    const findings = this.#conventions.check(name, existing);
    return this.usesConvention(existing) ? findings : omitConventionFindings(findings);
  }
}
