/**
 * The topic names of a program: what stands where a topic belongs, followed to its literals. Some of them are in other files of
 * the folder; and a function that hands its parameter on to such a place makes one of each call of it, wherever that is.
 */
import type { Found, Occurrence } from '../recogniser.ts';
import type { Viewpoint } from './imports.ts';
import { type Folder, Outside } from './outside.ts';
import type { Elsewhere, Expression, Program, Text } from './program.ts';
import { type Dialect, type Place, topicPlaces, type Use } from './rules.ts';
import { Scopes } from './scopes.ts';
import { hasFormat, pieces } from './texts.ts';
import { Types } from './types.ts';
import { Values } from './values.ts';
import { placesInCalls, type Wrapper, wrapperId, wrappersAround } from './wrappers.ts';

/** What another file uses of this one: see `Elsewhere.by`. */
export interface Question {
  readonly by: Expression;
  readonly through: NonNullable<Occurrence['through']>;
}

/** The folder around a program. */
export interface Surroundings {
  readonly view: Viewpoint;
  readonly folder: Folder;
  readonly questions: readonly Question[];
}

/** No topic's name begins like this: what a program uses by the key of a setting goes by it until the configuration says the name. */
export const settingMark = '\0';

/** A place where the program does something with a topic, wherever its name is written. */
export interface TopicUse extends Use {
  /** Empty where only the running program knows it. */
  readonly name: string;
}

export interface FoundInProgram extends Found {
  readonly uses: readonly TopicUse[];
  readonly elsewhere: readonly Elsewhere[];
  readonly wrappers: readonly Wrapper[];
  /** Modules that hold for all of the project: see `Dialect.projectWide`. */
  readonly shared: readonly string[];
}

export function findNames(program: Program, dialect: Dialect, around?: Surroundings): FoundInProgram {
  const scopes = new Scopes(program);
  const outside = around && new Outside(around.view, scopes, around.folder);
  const values = new Values(scopes, outside);
  const types = new Types(program, scopes);
  const places = [
    ...topicPlaces(program, dialect, values, types),
    ...(program.inStatements ?? []).map(
      (value): Place => ({ value, use: { at: value.start, role: undefined } }),
    ),
    ...(around === undefined || outside === undefined
      ? []
      : placesInCalls(program, around.folder, types, outside)),
    ...(around?.questions ?? []).map(({ by, through }): Place => ({ value: by, through })),
  ];
  const wrappers = around === undefined ? [] : wrappersAround(places, around.view.path, scopes, values);
  const found = new Gathered(dialect.expand ?? asItIs);
  for (const place of places) {
    const { value, separator } = place;
    const texts = values.texts(value);
    for (const text of separator === undefined ? texts : texts.flatMap((one) => pieces(one, separator)))
      found.add(text, place);
  }
  for (const use of unknownUses(places, wrappers, values)) found.use('', use);
  const shared = program.imports.filter(({ module }) => dialect.projectWide?.module.test(module) === true);
  return { ...found.all(), wrappers, shared: shared.map(({ module }) => module) };
}

/** Where something is done with a topic that no text of the folder says. */
function unknownUses(places: readonly Place[], wrappers: readonly Wrapper[], values: Values): readonly Use[] {
  const known = new Set(
    places.flatMap(({ value, use }) => (values.texts(value).length > 0 ? [use?.at] : [])),
  );
  const unknown = new Map<number, Use>();
  for (const { value, use } of places) {
    // A record that is sent has its topic where it is made.
    const isMade = values.resolve(value).some((one) => one.kind === 'call' && known.has(one.at));
    if (use === undefined || known.has(use.at) || isMade) continue;
    const parameters = new Set(values.parameters(value));
    const within = wrappers.filter(({ parameter }) => parameters.has(parameter)).map(wrapperId);
    unknown.set(use.at, { ...use, within: [...(unknown.get(use.at)?.within ?? []), ...within] });
  }
  return [...unknown.values()];
}

class Gathered {
  readonly #expand: (text: Text) => Found;
  readonly #names = new Map<number, Occurrence>();
  readonly #topicProperties = new Set<string>();
  readonly #uses = new Map<string, TopicUse>();
  readonly #elsewhere = new Map<string, Elsewhere>();

  constructor(expand: (text: Text) => Found) {
    this.#expand = expand;
  }

  add(text: Text, { through, use }: Place): void {
    if (text.setting !== undefined) {
      this.#addSetting(text.setting, use);
      return;
    }
    const found = this.#expand(text);
    for (const key of found.topicProperties ?? []) this.#addSetting(key, use);
    const names = found.names.filter(({ name }) => !isUnknown(name));
    for (const { name } of names) this.use(name, use);
    const { elsewhere } = text;
    if (elsewhere === undefined)
      for (const name of names)
        this.#names.set(name.start, through === undefined ? name : { ...name, through });
    else if (names.length > 0) this.#elsewhere.set(`${elsewhere.path}:${text.start}`, elsewhere);
  }

  use(name: string, use: Place['use']): void {
    if (use !== undefined) this.#uses.set(`${use.at} ${name}`, { name, ...use });
  }

  #addSetting(key: string, use: Place['use']): void {
    this.#topicProperties.add(key);
    this.use(`${settingMark}${key}`, use);
  }

  all(): Omit<FoundInProgram, 'wrappers' | 'shared'> {
    return {
      names: [...this.#names.values()].sort((a, b) => a.start - b.start),
      elsewhere: [...this.#elsewhere.values()],
      uses: [...this.#uses.values()],
      ...(this.#topicProperties.size === 0 ? {} : { topicProperties: [...this.#topicProperties] }),
    };
  }
}

function asItIs({ value, start, end }: Text): Found {
  return { names: [{ name: value, start, end }] };
}

/** Nothing, numbers, regular expressions and texts that are still to be filled in are no names. */
function isUnknown(name: string): boolean {
  return name.trim() === '' || hasFormat(name) || /^\d+$|^\^|[$#%]\{|\{\{|\n|^\{\d*\}|^\*$/.test(name);
}
