/** Collects the names, uses and setting keys that the places of one program resolve to. */
import type { Found, Occurrence, Tentative } from '../recogniser.ts';
import type { Elsewhere, Text } from './program.ts';
import type { Place, Use } from './rules.ts';
import { unknownPrefix } from './sections.ts';
import { hasFormat } from './texts.ts';

/** A place where a program does something with a topic, wherever the topic's name is written. */
export interface TopicUse extends Use {
  /** Empty if only the running program or the configuration has the name. */
  readonly name: string;
  /** The key of the setting that has the name. */
  readonly setting?: string;
  /** The sinks through which other code may supply an unknown name. See `sinkId`. */
  readonly suppliedBy?: readonly string[];
}

/** A literal of another file that this file uses as a topic. */
export interface ExternalLiteral extends Elsewhere {
  readonly tentative: Tentative | undefined;
}

export interface Collected extends Found {
  readonly uses: readonly TopicUse[];
  readonly elsewhere: readonly ExternalLiteral[];
}

interface UnknownUse {
  readonly use: Use;
  readonly suppliedBy: readonly string[];
  /** The offsets of the calls that may create the value. If one of them has a topic, so has this use. */
  readonly records: readonly number[];
}

export class Findings {
  readonly #expand: (text: Text) => Found;
  readonly #names = new Map<string, Occurrence>();
  /** The offsets of the names that are not tentative. */
  readonly #certainStarts = new Set<number>();
  readonly #topicProperties = new Set<string>();
  readonly #uses = new Map<string, TopicUse>();
  readonly #elsewhere = new Map<string, ExternalLiteral>();
  /** The offsets of the uses that have a value. */
  readonly #resolved = new Set<number>();
  readonly #unknown = new Map<number, UnknownUse>();

  /** `expand` finds the names and placeholders in a literal. See `Dialect.expand`. */
  constructor(expand: (text: Text) => Found = wholeText) {
    this.#expand = expand;
  }

  add(text: Text, { through, use, tentative = use?.tentative }: Omit<Place, 'value'>): void {
    // A key with an unknown section is a guess. It may well match no setting.
    if (use !== undefined && tentative === undefined && text.setting?.startsWith(unknownPrefix) !== true)
      this.#resolved.add(use.at);
    const found =
      text.setting === undefined ? this.#expand(text) : { names: [], topicProperties: [text.setting] };
    for (const setting of found.topicProperties ?? []) {
      if (!setting.startsWith(unknownPrefix) && tentative === undefined) this.#topicProperties.add(setting);
      this.#addUse(use, { name: '', setting });
    }
    const { elsewhere } = text;
    for (const occurrence of found.names.filter(({ name }) => !isNoName(name))) {
      this.#addUse(use, { name: occurrence.name });
      if (elsewhere === undefined)
        this.#addName({ ...occurrence, ...(through && { through }), ...(tentative && { tentative }) });
      else if (elsewhere.path !== '')
        this.#elsewhere.set(`${elsewhere.path}:${text.start} ${tentative}`, { ...elsewhere, tentative });
    }
  }

  /** The use is reported without a name, unless another call of `add` gives it one. */
  addUnknownUse(use: Use, suppliedBy: readonly string[], records: readonly number[]): void {
    if (use.certainty !== undefined || use.tentative !== undefined) return;
    const before = this.#unknown.get(use.at);
    this.#unknown.set(use.at, {
      use,
      suppliedBy: [...(before?.suppliedBy ?? []), ...suppliedBy],
      records: [...(before?.records ?? []), ...records],
    });
  }

  hasNameAt(start: number): boolean {
    return this.#certainStarts.has(start);
  }

  result(): Collected {
    const unknown = [...this.#unknown.values()]
      .filter(({ use, records }) => ![use.at, ...records].some((at) => this.#resolved.has(at)))
      .map(({ use, suppliedBy }) => ({ ...use, name: '', suppliedBy }));
    return {
      names: [...this.#names.values()].sort((a, b) => a.start - b.start),
      elsewhere: [...this.#elsewhere.values()],
      uses: [...this.#uses.values(), ...unknown],
      ...(this.#topicProperties.size === 0 ? {} : { topicProperties: [...this.#topicProperties] }),
    };
  }

  #addName(name: Occurrence): void {
    // A literal may be a name itself and also a part of another one, as in `ORDERS + ".DLT"`.
    const key = `${name.start} ${name.name}`;
    if (name.tentative === undefined) this.#certainStarts.add(name.start);
    if (name.tentative === undefined || !this.#names.has(key)) this.#names.set(key, name);
  }

  #addUse(use: Use | undefined, topic: Pick<TopicUse, 'name' | 'setting'>): void {
    if (use === undefined || use.certainty === 'nameOnly') return;
    this.#uses.set(`${use.at} ${use.role} ${use.tentative} ${topic.name} ${topic.setting}`, {
      ...use,
      ...topic,
    });
  }
}

function wholeText({ value, start, end }: Text): Found {
  return { names: [{ name: value, start, end }] };
}

/** Blank texts, numbers, regular expressions and templates are not names. */
function isNoName(name: string): boolean {
  return name.trim() === '' || hasFormat(name) || /^\d+$|^\^|[$#%]\{|\{\{|\n|^\{\d*\}|^\*$/.test(name);
}
