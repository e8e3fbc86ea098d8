/**
 * The mark on a topic whose name departs from the convention. Pure, and remembered until the names on the
 * cluster or the convention change, since the tree asks for every topic at every reading.
 */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { Finding } from '../naming/convention.ts';
import { isDeparture } from '../naming/policy.ts';
import { said } from './nameChoices.ts';
import type { NamingMark } from './topicItems.ts';

export class NamingMarks {
  readonly #check: (name: string, existing: readonly string[]) => readonly Finding[];
  readonly #l10n: FormattingLocalizer;
  readonly #known = new Map<string, NamingMark | undefined>();
  #names: readonly string[] = [];
  #signature = '';

  constructor(
    check: (name: string, existing: readonly string[]) => readonly Finding[],
    l10n: FormattingLocalizer,
  ) {
    this.#check = check;
    this.#l10n = l10n;
  }

  /** `all` are the names on the cluster, `topic` among them; the same array at one reading. */
  mark(topic: string, all: readonly string[]): NamingMark | undefined {
    if (all !== this.#names) {
      this.#names = all;
      const signature = all.join('\n');
      if (signature !== this.#signature) {
        this.#signature = signature;
        this.#known.clear();
      }
    }
    if (!this.#known.has(topic)) {
      this.#known.set(topic, this.#judge(topic, all));
    }
    return this.#known.get(topic);
  }

  /** The convention changed. */
  forget(): void {
    this.#known.clear();
  }

  #judge(topic: string, all: readonly string[]): NamingMark | undefined {
    const finding = this.#check(topic, all).find(isDeparture);
    if (finding === undefined) {
      return undefined;
    }
    const { suggestion } = finding;
    const word =
      finding.level === 'collision' ? this.#l10n.t('name collision') : this.#l10n.t('naming issue');
    const explanation = said(finding, this.#l10n);
    return suggestion === undefined ? { word, explanation } : { word, explanation, suggestion };
  }
}
