/**
 * Caches the naming convention warning of each topic, because the tree needs one for every topic on every
 * refresh. The cache is valid until the cluster's topic names or the convention change.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { NamingFinding } from '../../formats/naming/convention.ts';
import { isViolation } from '../../formats/naming/policy.ts';
import { findingMessage } from './nameChoices.ts';
import type { NamingWarning } from './topicItems.ts';

export class NamingWarningCache {
  readonly #check: (name: string, existing: readonly string[]) => readonly NamingFinding[];
  readonly #l10n: FormattingLocalizer;
  readonly #cache = new Map<string, NamingWarning | undefined>();
  #names: readonly string[] = [];
  #signature = '';

  constructor(
    check: (name: string, existing: readonly string[]) => readonly NamingFinding[],
    l10n: FormattingLocalizer,
  ) {
    this.#check = check;
    this.#l10n = l10n;
  }

  /**
   * @param allTopics All topic names on the cluster, including `topic`. Pass the same array throughout a
   * refresh.
   */
  get(topic: string, allTopics: readonly string[]): NamingWarning | undefined {
    if (allTopics !== this.#names) {
      this.#names = allTopics;
      const signature = allTopics.join('\n');
      if (signature !== this.#signature) {
        this.#signature = signature;
        this.#cache.clear();
      }
    }
    if (!this.#cache.has(topic)) {
      this.#cache.set(topic, this.#createWarning(topic, allTopics));
    }
    return this.#cache.get(topic);
  }

  /** Call this when the convention changes. */
  clear(): void {
    this.#cache.clear();
  }

  #createWarning(topic: string, allTopics: readonly string[]): NamingWarning | undefined {
    const finding = this.#check(topic, allTopics).find(isViolation);
    if (finding === undefined) {
      return undefined;
    }
    const { suggestion } = finding;
    const label =
      finding.level === 'collision' ? this.#l10n.t('name collision') : this.#l10n.t('naming issue');
    const explanation = findingMessage(finding, this.#l10n);
    return suggestion === undefined ? { label, explanation } : { label, explanation, suggestion };
  }
}
