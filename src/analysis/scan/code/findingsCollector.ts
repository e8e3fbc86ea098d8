/** Collects the topic names, topic uses and setting keys that are found in one program. */

import type { NameOccurrence, RecogniserResult, TentativeReason } from '../recogniserResult.ts';
import { destinationKey } from '../text/streamBindings.ts';
import { findNameHint, traceOrigins } from './findNameHint.ts';
import { type Expression, type LiteralOrigin, type StringLiteral, simpleName } from './program.ts';
import { findChainRoot } from './resolve/externalSymbols.ts';
import type { ValueLookup } from './resolve/openFile.ts';
import { unknownPrefix } from './resolve/sections.ts';
import { hasFormatPlaceholder } from './resolve/stringLiterals.ts';
import type { TopicCallSite, TopicSite } from './rules.ts';
import { readTemplate } from './springPlaceholder.ts';

/** A call site that uses a topic. The topic's name may be declared elsewhere. */
export interface TopicUse extends TopicCallSite {
  /** The topic name. It is empty if it comes from the configuration or is known only at run time. */
  readonly name: string;
  /** The key of the setting that contains the name. */
  readonly setting?: string | undefined;
  /** The name with its placeholders, such as `${app.topic:orders}-dlq`. */
  readonly template?: string | undefined;
  /** The key of the setting that overrides `name`. */
  readonly defaultOf?: string | undefined;
  /** True for one of several listed or alternative topics. It is unknown even if the others are known. */
  readonly isListItem?: true;
  /**
   * If the name is unknown, the IDs of the parameters and properties through which other code may supply it.
   * See `sinkId`.
   */
  readonly suppliedBy?: readonly string[];
}

/** A literal of another file that this file uses as a topic. */
export interface ExternalLiteral extends LiteralOrigin {
  readonly tentative: TentativeReason | undefined;
}

export interface CollectedFindings extends RecogniserResult {
  readonly uses: readonly TopicUse[];
  readonly externalLiterals: readonly ExternalLiteral[];
}

interface UnknownUse {
  readonly use: TopicCallSite;
  readonly suppliedBy: readonly string[];
  /**
   * The offsets of the calls that may create the Kafka record. If one of these calls has a known topic, this
   * use is not reported as unknown.
   */
  readonly recordOffsets: readonly number[];
  /** The offsets of the calls that may create the object that this use passes to a wrapper. */
  readonly objectOffsets: readonly number[];
}

export class FindingsCollector {
  readonly #expand: (text: StringLiteral) => RecogniserResult;
  readonly #names = new Map<string, NameOccurrence>();
  /** The offsets of the names that are certainly topics (not tentative). */
  readonly #confirmedNameStarts = new Set<number>();
  readonly #topicProperties = new Set<string>();
  readonly #uses = new Map<string, TopicUse>();
  readonly #externalLiterals = new Map<string, ExternalLiteral>();
  /** The offsets of the uses whose topic name or setting key was found. */
  readonly #resolvedOffsets = new Set<number>();
  readonly #unknownUses = new Map<number, UnknownUse>();

  /** @param expand finds the names and placeholders in a literal. See `LanguageRules.expand`. */
  constructor(expand: (text: StringLiteral) => RecogniserResult = useWholeLiteral) {
    this.#expand = expand;
  }

  add(text: StringLiteral, { through, use, tentative = use?.tentative }: Omit<TopicSite, 'value'>): void {
    if (use?.isChannel) {
      const setting = use.tentative === 'binding' ? destinationKey(text.value) : undefined;
      this.#addUse(use, { name: text.value, setting });
      return;
    }
    const template = readTemplate(text);
    const expanded =
      text.setting === undefined ? this.#expand(text) : { names: [], topicProperties: [text.setting] };
    for (const setting of expanded.topicProperties ?? []) {
      if (!setting.startsWith(unknownPrefix) && tentative === undefined) this.#topicProperties.add(setting);
      this.#addUse(use, { name: '', setting, template });
    }
    const [key] = expanded.topicProperties ?? [];
    if (key === undefined && template !== undefined) this.#addUse(use, { name: '', template });
    const { origin, defaultOf = key } = text;
    for (const occurrence of expanded.names.filter(({ name }) => !isNotAName(name))) {
      this.#addUse(use, { name: occurrence.name, defaultOf });
      if (origin === undefined)
        this.#addName({ ...occurrence, ...(through && { through }), ...(tentative && { tentative }) });
      else if (origin.path !== '')
        this.#externalLiterals.set(`${origin.path}:${text.start} ${tentative}`, { ...origin, tentative });
    }
  }

  /**
   * Records a use whose topic is not known yet. It is reported without a name, unless `add` finds the name.
   */
  addUnknownUse(
    use: TopicCallSite,
    suppliedBy: readonly string[],
    topic: Expression,
    values: ValueLookup,
  ): void {
    if (use.certainty !== undefined || !isMessagingCall(use)) return;
    const listCalls = (expression: Expression): readonly number[] =>
      values.resolve(expression).flatMap((value) => (value.kind === 'call' ? [value.offset] : []));
    // For `send(record)`, the topic is set by the call that created the record.
    const recordOffsets = listCalls(topic);
    const previous = this.#unknownUses.get(use.offset);
    this.#unknownUses.set(use.offset, {
      use,
      suppliedBy: [...(previous?.suppliedBy ?? []), ...suppliedBy],
      recordOffsets: [...(previous?.recordOffsets ?? []), ...recordOffsets],
      objectOffsets: use.supplies === undefined ? [] : listCalls(findChainRoot(topic) ?? topic),
    });
  }

  /** Records the items of a list such as `{ORDERS, "${app.topic}"}` that may stay unknown. */
  addListItems({ value, use }: TopicSite, values: ValueLookup): void {
    if (value.kind !== 'sequence' || value.items.length < 2 || use?.role === undefined) return;
    for (const item of value.items) {
      const [first, ...others] = values.resolve(item);
      if (first === undefined) this.#addUse(use, { name: '', isListItem: true });
      if (first?.kind === 'text' && others.length === 0) this.#addPlaceholderItem(use, first);
    }
  }

  /** Records the branches of `isUrgent ? ALERTS : findTopic()` that may stay unknown. */
  addBranches({ value, use }: TopicSite, suppliedBy: readonly string[], values: ValueLookup): void {
    if (use?.role === undefined || use.certainty !== undefined) return;
    const branches = new Set(listBranches(value, values));
    for (const branch of branches) {
      const [first, ...others] = values.resolveStrings(branch);
      if (first === undefined) {
        const nameHint = findNameHint(branch, values);
        this.#addUse({ ...use, nameHint }, { name: '', isListItem: true, suppliedBy });
        continue;
      }
      if (others.length === 0) this.#addPlaceholderItem(use, first);
      for (const nested of listBranches(branch, values)) branches.add(nested);
    }
  }

  #addPlaceholderItem(use: TopicCallSite, text: StringLiteral): void {
    const template = readTemplate(text);
    const [setting] = this.#expand(text).topicProperties ?? [];
    if (template !== undefined) this.#addUse(use, { name: '', setting, template, isListItem: true });
  }

  hasNameAt(start: number): boolean {
    return this.#confirmedNameStarts.has(start);
  }

  result(): CollectedFindings {
    const unresolvedUses = [...this.#unknownUses.values()]
      .filter(
        ({ use, recordOffsets }) =>
          ![use.offset, ...recordOffsets].some((offset) => this.#resolvedOffsets.has(offset)),
      )
      .filter((unknown) => !this.#isReportedAtCreation(unknown))
      .map(({ use, suppliedBy }) => ({ ...use, name: '', suppliedBy }));
    return {
      names: [...this.#names.values()].sort((a, b) => a.start - b.start),
      externalLiterals: [...this.#externalLiterals.values()],
      uses: [...this.#uses.values(), ...unresolvedUses],
      ...(this.#topicProperties.size === 0 ? {} : { topicProperties: [...this.#topicProperties] }),
    };
  }

  #isReportedAtCreation({ use, objectOffsets }: UnknownUse): boolean {
    return objectOffsets.some((offset) => {
      const creation = this.#unknownUses.get(offset)?.use;
      return (
        offset < use.offset &&
        creation !== undefined &&
        creation.role === use.role &&
        !this.#resolvedOffsets.has(offset)
      );
    });
  }

  #addName(name: NameOccurrence): void {
    // One literal can be a complete topic name and also part of another name, as in `ORDERS + ".DLT"`.
    const key = `${name.start} ${name.name}`;
    if (name.tentative === undefined) this.#confirmedNameStarts.add(name.start);
    if (name.tentative === undefined || !this.#names.has(key)) this.#names.set(key, name);
  }

  #addUse(use: TopicCallSite | undefined, topic: Omit<TopicUse, keyof TopicCallSite>): void {
    if (use === undefined || use.certainty === 'nameOnly') return;
    // If the prefix of a setting key is unknown, the key is only a guess and may not match any setting.
    if (isMessagingCall(use) && topic.setting?.startsWith(unknownPrefix) !== true)
      this.#resolvedOffsets.add(use.offset);
    this.#uses.set(
      `${use.offset} ${use.role} ${use.tentative} ${topic.name} ${topic.template ?? topic.setting}`,
      {
        ...use,
        ...topic,
      },
    );
  }
}

/** Omits the branches that have no topic, such as `null`, `throw` or an empty list. */
function listBranches(topic: Expression, values: ValueLookup): readonly Expression[] {
  const origin = traceOrigins(topic, values).at(-1);
  if (origin?.kind !== 'choice' || !origin.isConditional) return [];
  return origin.options
    .filter(
      (option) => option.kind !== 'unknown' && !/^(?:null|undefined|None)$/.test(simpleName(option) ?? ''),
    )
    .filter((option) => option.kind !== 'sequence' || option.items.length > 0);
}

/** A binding counts too, because the linker may find that its binder is Kafka. */
function isMessagingCall({ tentative }: TopicCallSite): boolean {
  return tentative === undefined || tentative === 'binding';
}

function useWholeLiteral({ value, start, end }: StringLiteral): RecogniserResult {
  return { names: [{ name: value, start, end }] };
}

/** Returns true for blank strings, numbers, regular expressions and templates. */
function isNotAName(name: string): boolean {
  return (
    name.trim() === '' || hasFormatPlaceholder(name) || /^\d+$|^\^|[$#%]\{|\{\{|\n|^\{\d*\}|^\*$/.test(name)
  );
}
