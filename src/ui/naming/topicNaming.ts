/**
 * The linter as the tree, Create Topic and the panel use it: the same `check` with the same convention as in
 * the editor. What is right or wrong about a name is `naming/`'s matter.
 */
import * as vscode from 'vscode';
import { createFormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { TopicNameProblem } from '../../dashboard/dashboardProtocol.ts';
import type { TopicNameRules as PanelNameRules } from '../../dashboard/publish/inspectDraft.ts';
import { getRulerSegments } from '../../naming/check.ts';
import { isViolation } from '../../naming/policy.ts';
import { findPlaceholder } from '../../naming/validity.ts';
import type { NameRules } from '../../sidebar/nameChoices.ts';
import { NamingWarningCache } from '../../sidebar/namingWarningCache.ts';
import type { NamingWarning } from '../../sidebar/topicItems.ts';
import type { Conventions } from './conventions.ts';
import { findingText } from './settings.ts';

export class TopicNaming implements PanelNameRules, vscode.Disposable {
  readonly #conventions: Conventions;
  readonly #warnings: NamingWarningCache;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly #listener: vscode.Disposable;

  /** Fires when topics may be marked otherwise. */
  readonly onDidChange = this.#changed.event;

  constructor(conventions: Conventions) {
    this.#conventions = conventions;
    const l10n = createFormattingLocalizer(vscode.l10n, vscode.env.language);
    this.#warnings = new NamingWarningCache((name, existing) => conventions.check(name, existing), l10n);
    this.#listener = conventions.onDidChange(() => {
      this.#warnings.clear();
      this.#changed.fire();
    });
  }

  getWarning(topic: string, allTopics: readonly string[]): NamingWarning | undefined {
    return this.#warnings.get(topic, allTopics);
  }

  /** The rules for a new topic's name, as they are now. */
  rules(): Omit<NameRules, 'existing'> {
    const conventions = this.#conventions;
    return {
      enforce: conventions.isEnforced(),
      check: (name, existing) => conventions.check(name, existing),
    };
  }

  /** The linter's word on a name for the panel's form; null = nothing to say. */
  check(name: string, existing: readonly string[]): TopicNameProblem | null {
    const findings = this.#conventions.check(name, existing).filter(isViolation);
    // A name that is still being completed is not judged.
    if (name === '' || findings.length === 0 || findPlaceholder(name) !== undefined) {
      return null;
    }
    const suggestion = findings.find((finding) => finding.suggestion !== undefined)?.suggestion;
    return {
      blocking: findings.some((finding) => finding.level !== 'convention'),
      messages: findings.map((finding) => findingText(finding)),
      suggestion: suggestion ?? null,
      placeholder: findPlaceholder(suggestion ?? '') ?? null,
      segments: getRulerSegments(name, this.#conventions.get(), this.#conventions.context(name, existing)),
    };
  }

  /** Why a topic of this name may not be created; undefined when it may. */
  validateCreation(name: string, existing: readonly string[]): string | undefined {
    return this.#conventions.validateNewName(name, existing);
  }

  dispose(): void {
    this.#listener.dispose();
    this.#changed.dispose();
  }
}
