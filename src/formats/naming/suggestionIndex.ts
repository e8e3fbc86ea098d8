/**
 * Keeps suggestions distinct from each other and from all known names, because renaming two topics to the
 * same name would merge them. Names that differ only in "." and "_" count as equal, as they do in Kafka.
 */
import { checkTopicName } from './check.ts';
import type { NameContext, NamingConvention, NamingFinding, RulerSegment } from './convention.ts';
import { getFailureSuffix, withoutFailureMarker } from './matchTemplate.ts';
import { getNameTemplate } from './nameTemplate.ts';
import { suggestName } from './suggestName.ts';
import { toMetricName } from './validity.ts';
import { isPastTense } from './verbs.ts';
import { listWords } from './words.ts';

/** The names that would get the same suggestion. */
interface Rivals {
  readonly names: Set<string>;
  /** The position of each name among the rivals. It is computed on first use. */
  ranks?: ReadonlyMap<string, number> | undefined;
}

export class SuggestionIndex {
  readonly #getContext: (name: string) => NameContext;
  /** The known names, by their metric name. */
  readonly #names = new Map<string, string>();
  /** The rivals, by the metric name of their suggestion. */
  readonly #rivals = new Map<string, Rivals>();
  readonly #addedNames = new Map<NamingConvention, Set<string>>();

  /** @param getContext Returns the context of a name, without `existing`. */
  constructor(getContext: (name: string) => NameContext) {
    this.#getContext = getContext;
  }

  /** @param knownFindings The findings of the name on its own, if the caller has already checked it. */
  add(name: string, convention: NamingConvention, knownFindings?: readonly NamingFinding[]): void {
    const addedNames = this.#addedNames.get(convention) ?? new Set();
    if (addedNames.has(name)) return;
    this.#addedNames.set(convention, addedNames.add(name));
    this.#names.set(toMetricName(name), name);
    const findings = knownFindings ?? checkTopicName(name, convention, this.#getContext(name));
    const suggestion = findings.find((finding) => finding.suggestion !== undefined)?.suggestion;
    if (suggestion === undefined) return;
    const key = toMetricName(suggestion);
    const names = this.#rivals.get(key)?.names ?? new Set();
    this.#rivals.set(key, { names: names.add(name) });
  }

  /**
   * Adds a placeholder to each suggestion that is taken. Among rivals, the first name keeps the
   * suggestion. A name that was not added comes last. The findings may come from another index.
   */
  makeUnique(
    name: string,
    findings: readonly NamingFinding[],
    convention: NamingConvention,
  ): readonly NamingFinding[] {
    return findings.map((finding) => {
      const suggestion = finding.conflict?.suggestion ?? finding.suggestion;
      if (suggestion === undefined) return finding;
      const owner = this.#names.get(toMetricName(suggestion));
      const number = Math.max(this.#getNumber(name, suggestion), this.#getTopicNumber(name, suggestion));
      if (number === 0) return finding;
      const qualified = this.#qualify(name, finding, convention, { suggestion, number });
      // Kafka also rejects `a.b` while the old topic `a_b` exists, so a name can block its own suggestion.
      return owner === undefined || owner === name ? qualified : { ...qualified, existingName: owner };
    });
  }

  #getNumber(name: string, suggestion: string): number {
    return this.#getRank(name, suggestion) + (this.#names.has(toMetricName(suggestion)) ? 1 : 0);
  }

  /** A retry or dead-letter name gets the placeholder of its topic, or it would follow the topic's rival. */
  #getTopicNumber(name: string, suggestion: string): number {
    if (getFailureSuffix(name) === '') return 0;
    const topic = withoutFailureMarker(name);
    const topicSuggestion = withoutFailureMarker(suggestion);
    const isRenamed = this.#rivals.get(toMetricName(topicSuggestion))?.names.has(topic);
    return isRenamed ? this.#getNumber(topic, topicSuggestion) : 0;
  }

  #getRank(name: string, suggestion: string): number {
    const rivals = this.#rivals.get(toMetricName(suggestion));
    if (rivals === undefined) return 0;
    // Most suggestions belong to a single name, which needs no sorting.
    if (rivals.names.size === 1) return rivals.names.has(name) ? 0 : 1;
    rivals.ranks ??= new Map(this.#sortRivals(rivals).map((rival, rank) => [rival, rank]));
    return rivals.ranks.get(name) ?? rivals.names.size;
  }

  /**
   * Sorts alphabetically, with two exceptions. A value in a test must not take the suggestion of a real
   * topic, and `order-fail` must not take that of `order-failed`.
   */
  #sortRivals({ names }: Rivals): readonly string[] {
    const alphabetical = [...names].sort();
    const sorted = [...alphabetical.filter((name) => listWords(name).some(isPastTense)), ...alphabetical];
    const realTopics = sorted.filter((name) => this.#getContext(name).origin?.project?.isInMainCode);
    return [...new Set([...realTopics, ...sorted])];
  }

  /** Appends `<qualifier>`, `<qualifier2>` and so on to the last segment that can contain any words. */
  #qualify(
    name: string,
    finding: NamingFinding,
    convention: NamingConvention,
    { suggestion, number }: { readonly suggestion: string; readonly number: number },
  ): NamingFinding {
    const placeholder = `<qualifier${number === 1 ? '' : number}>`;
    const template = getNameTemplate(convention);
    const slots = template === undefined ? [] : suggestName(name, template, this.#getContext(name)).slots;
    const separator = template?.separator ?? '.';
    const countParts = (items: readonly RulerSegment[]) =>
      items.flatMap(({ text }) => text.split(separator)).length;
    const slot = slots.findLast(
      ({ rule }) => rule.kind === 'free' && rule.values.length === 0 && !rule.holdsEnvironment,
    );
    const parts = suggestion.split(separator);
    // The suggestion for an illegal name may not follow the template.
    if (slot === undefined || parts.length !== countParts(slots)) {
      return { ...finding, suggestion: `${suggestion}-${placeholder}`, conflict: { suggestion } };
    }
    const index = countParts(slots.slice(0, slots.indexOf(slot) + 1)) - 1;
    const suffix = slot.rule.joiner + placeholder;
    return {
      ...finding,
      suggestion: parts.with(index, parts[index] + suffix).join(separator),
      conflict: { suggestion, segment: { segment: slot.segment, text: slot.text + suffix, state: 'wrong' } },
    };
  }
}

/**
 * Builds the indexes for a form or a view, which passes the cluster's topics with each check. Create a new
 * instance when the workspace's names or the contexts change.
 */
export class WorkspaceSuggestions {
  readonly #workspaceNames: readonly string[];
  readonly #getContext: (name: string) => NameContext;
  #cached: { readonly topics: readonly string[]; readonly index: SuggestionIndex } | undefined;
  #convention: NamingConvention | undefined;

  constructor(workspaceNames: readonly string[], getContext: (name: string) => NameContext) {
    this.#workspaceNames = workspaceNames;
    this.#getContext = getContext;
  }

  makeUnique(
    name: string,
    findings: readonly NamingFinding[],
    convention: NamingConvention,
    topics: readonly string[],
  ): readonly NamingFinding[] {
    if (findings.every(({ suggestion }) => suggestion === undefined)) return findings;
    if (
      this.#cached === undefined ||
      this.#convention !== convention ||
      !isSame(this.#cached.topics, topics)
    ) {
      const index = new SuggestionIndex(this.#getContext);
      for (const other of [...this.#workspaceNames, ...topics]) index.add(other, convention);
      this.#cached = { topics, index };
      this.#convention = convention;
    }
    return this.#cached.index.makeUnique(name, findings, convention);
  }
}

function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a === b || (a.length === b.length && a.every((name, index) => name === b[index]));
}

/** Returns the ruler with the placeholder that `makeUnique` added to the suggestion. */
export function withQualifier(
  segments: readonly RulerSegment[],
  findings: readonly NamingFinding[],
): readonly RulerSegment[] {
  const qualified = findings.find(({ conflict }) => conflict !== undefined)?.conflict?.segment;
  return segments.map((item) => (item.segment === qualified?.segment ? qualified : item));
}
