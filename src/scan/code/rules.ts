/**
 * The tables of libraries, as data, and how they are held against a program: which calls, constructions,
 * annotations and structs take a topic name, and where in them. What a name stands for is `values.ts`'s
 * matter.
 */

import { addTo } from '../../base/multimap.ts';
import { validateTopicName } from '../../naming/validity.ts';
import type { Found, Occurrence, Role, Tentative } from '../recogniser.ts';
import type { Picker } from './picks.ts';
import {
  type Argument,
  type Call,
  type Entry,
  type Expression,
  lastName,
  type Mapping,
  other,
  type Program,
  said,
  simpleType,
  type Text,
} from './program.ts';
import { isAdministrative, roleOf } from './roles.ts';
import type { Types } from './types.ts';
import type { Values } from './values.ts';

/** The direction and kind of a use. */
export interface Purpose {
  readonly role: Role | undefined;
  /** Set if the value is a topic only with evidence from other files. */
  readonly tentative?: Tentative | undefined;
  /** The call creates, describes or deletes the topic. */
  readonly isAdministrative?: true | undefined;
}

/** A call that does something with a topic. */
export interface Use extends Purpose {
  readonly at: number;
  /** The sink that the call passes the topic to. See `sinkId`. */
  readonly supplies?: string;
  /**
   * `nameOnly` uses are not on the map. `fallback` uses are on it only if the topic has no other use with the
   * same role.
   */
  readonly certainty?: 'fallback' | 'nameOnly' | undefined;
}

/** An expression where a topic belongs. */
export interface Place {
  readonly value: Expression;
  /** Its texts hold several names with this between them. */
  readonly separator?: string | undefined;
  readonly through?: Occurrence['through'];
  /** For a place without a use. See `Purpose.tentative`. */
  readonly tentative?: Tentative | undefined;
  /** Undefined for what another file uses. */
  readonly use?: Use | undefined;
}

export interface Rule {
  readonly form: 'call' | 'new' | 'annotation' | 'struct';
  /** The name of what is called, made or annotated, without what it is a member of; the type of a struct. */
  readonly name: RegExp;
  /**
   * What it is called on: its type, or its own name where the file does not tell the type. A rule without it
   * takes any receiver, and none.
   */
  readonly on?: RegExp;
  /** With `on`: also without a receiver, as inside a class of the library's. */
  readonly bare?: true;
  /**
   * Where topics stand: `0` an argument, `1+` that and all after it, `topic` a named argument or a key of a
   * mapping among the arguments; then `.key` in what stands there, `.*` every value of it, `.@keys` its keys.
   * Lists are looked into.
   */
  readonly places: readonly string[];
  /** Only in files that import a module which matches. */
  readonly library?: RegExp;
  /**
   * The mapping with the topic must have another key like this: what tells a Kafka record from another
   * broker's.
   */
  readonly beside?: RegExp;
  /**
   * What the first argument must say, as a literal or as a constant:
   * `ConfigResource(RESOURCE_TOPIC, "orders")`.
   */
  readonly first?: RegExp;
  /** Not where an argument is such a constant: `Transport.RMQ`. */
  readonly unless?: RegExp;
  /** How many arguments there must be, where fewer or more mean something else. */
  readonly arguments?: readonly [least: number, most: number];
  /** Texts hold several names with this between them. */
  readonly separator?: string;
  /**
   * All that it is called on, each call with its first argument:
   * `TableDescriptor.forConnector(kafka).format(json)`.
   */
  readonly chain?: RegExp;
  /** Takes the names out of what stands in the places. */
  readonly pick?: Picker;
  /**
   * The call itself says Kafka: it holds in a library for many brokers, and in a file that imports none of
   * Kafka's.
   */
  readonly saysKafka?: true;
  /** For a common name: what else a file must say to be worth parsing. */
  readonly hint?: RegExp;
  /** Where the name does not tell it. */
  readonly role?: Role;
  readonly tentative?: Tentative;
}

/** What there is to say of a language beside its syntax. */
export interface Dialect {
  readonly rules: readonly Rule[];
  /**
   * Modules of Kafka libraries: a file that imports none of them holds no names, but see `Rule.saysKafka`.
   */
  readonly libraries: RegExp;
  /**
   * Modules that open no file, and yet are not foreign where they meet Kafka's: the program's own, and those
   * that serve several brokers.
   */
  readonly neutral?: RegExp;
  /**
   * Modules by which one file of a project tells the broker of all: NestJS's handlers say nothing of Kafka,
   * `main.ts` does. `said` is how it says so, `gate` what the files hold that it speaks for. A project that
   * also says `others` has several brokers, and nobody can tell which is meant.
   */
  readonly projectWide?: {
    readonly module: RegExp;
    readonly said: RegExp;
    readonly gate: RegExp;
    readonly others: RegExp;
  };
  /**
   * The language's libraries take named arguments, but no objects of options. Other arguments need not be
   * resolved then.
   */
  readonly hasNoOptionObjects?: boolean;
  /** The types of clients that other files may reach through a field. See `ClientField`. */
  readonly clientTypes?: RegExp;
  /** Makes names of a literal; undefined for the literal itself. For texts with placeholders in them. */
  readonly expand?: (text: Text) => Found;
}

/** Of a record's topic with a text, which every language has: it does nothing with the topic. */
export const comparison: Rule = {
  form: 'call',
  name: /^(?:==|equals(?:IgnoreCase)?)$/,
  on: /^topic$/i,
  places: ['0'],
};

/** What stands where a topic belongs, by the rules of the libraries that the program uses. */
export function topicPlaces(
  { imports, structs, calls }: Program,
  { rules, libraries, neutral = own, hasNoOptionObjects = false }: Dialect,
  values: Values,
  types: Types,
): readonly Place[] {
  const modules = imports.map(({ module }) => module);
  const usesKafka = modules.some((module) => libraries.test(module));
  const matcher = new Matcher(values, types, [libraries, neutral], hasNoOptionObjects);
  const open = (usesKafka ? [...rules, comparison] : rules.filter(({ saysKafka }) => saysKafka)).filter(
    ({ library }) => library === undefined || modules.some((module) => library.test(module)),
  );
  const callsByName = groupByName(calls, types);
  return open.flatMap((rule) => {
    const places: readonly (Call | Mapping)[] =
      rule.form === 'struct'
        ? structs
        : [...callsByName].flatMap(([name, named]) => (rule.name.test(name) ? named : []));
    return places.flatMap((place) => {
      const found = matcher
        .expressionsAt(place, rule)
        .filter((value) => rule !== comparison || !isRefused(value));
      const isUse = found.length > 0 && rule !== comparison;
      const use = isUse
        ? {
            at: place.at,
            role: rule.role ?? roleOf(place),
            tentative: rule.tentative,
            isAdministrative: isAdministrative(place),
          }
        : undefined;
      return found.map((value) => ({ value, separator: rule.separator, use }));
    });
  });
}

/** A file has far fewer distinct names than calls, so each rule is tested against the names. */
function groupByName(calls: readonly Call[], types: Types): ReadonlyMap<string, readonly Call[]> {
  const byName = new Map<string, Call[]>();
  for (const call of calls) {
    for (const name of new Set(types.namesOf(call.callee))) {
      addTo(byName, name, call);
    }
  }
  return byName;
}

/** `topic == "."` checks a name, and names no topic. */
function isRefused(value: Expression): boolean {
  return value.kind === 'text' && validateTopicName(value.value) !== undefined;
}

class Matcher {
  readonly #values: Values;
  readonly #types: Types;
  readonly #welcome: readonly RegExp[];
  readonly #hasNoOptionObjects: boolean;
  readonly #foreign = new Map<Expression, boolean>();

  constructor(values: Values, types: Types, welcome: readonly RegExp[], hasNoOptionObjects: boolean) {
    this.#hasNoOptionObjects = hasNoOptionObjects;
    this.#values = values;
    this.#types = types;
    this.#welcome = welcome;
  }

  /** What a call or a struct has by a rule where topics stand. */
  expressionsAt(place: Call | Mapping, rule: Rule): readonly Expression[] {
    if (place.kind === 'mapping') {
      if (rule.form !== 'struct' || !rule.name.test(simpleType(place.type ?? ''))) return [];
      if (this.#isForeign(place)) return [];
      return this.#placesIn([{ value: place }], rule);
    }
    if (!this.#isCallOf(place, rule) || !isOnChain(place, rule)) return [];
    const given = this.#placesIn(place.arguments, rule);
    return rule.pick?.(given, this.#values) ?? given;
  }

  #isCallOf(call: Call, { form, on, bare, first, unless, saysKafka, arguments: count }: Rule): boolean {
    if (call.form !== form) return false;
    if (first !== undefined && !first.test(said(call.arguments[0]?.value ?? other))) return false;
    if (unless !== undefined && call.arguments.some(({ value }) => unless.test(said(value)))) return false;
    if (count !== undefined && (call.arguments.length < count[0] || call.arguments.length > count[1]))
      return false;
    if (!saysKafka && this.#isForeign(call.callee)) return false;
    const isOnReceiver =
      on === undefined || (call.callee.kind === 'member' ? this.#is(call.callee.of, on) : bare === true);
    return isOnReceiver && !this.#types.isOwn(call.callee);
  }

  #is(receiver: Expression, on: RegExp): boolean {
    const types = this.#types.typesOf(receiver).filter((type) => !saysNothing.test(type));
    if (types.length > 0) return types.some((type) => on.test(type));
    return on.test(lastName(receiver) ?? '');
  }

  /** True where the file tells that it belongs to another library. */
  #isForeign(expression: Expression): boolean {
    const known = this.#foreign.get(expression) ?? this.#comesFromOthers(expression);
    this.#foreign.set(expression, known);
    return known;
  }

  #comesFromOthers(expression: Expression): boolean {
    const modules = this.#types.modulesOf(expression);
    return modules.length > 0 && !modules.some((module) => this.#welcome.some((one) => one.test(module)));
  }

  #placesIn(given: readonly Argument[], { places, beside }: Rule): readonly Expression[] {
    return places.flatMap((place) => {
      const [first = '', ...path] = place.split('.');
      const start = this.#start(given, first, path.length === 0 ? beside : undefined);
      return this.#follow(start, path, beside);
    });
  }

  #start(given: readonly Argument[], first: string, beside?: RegExp): readonly Expression[] {
    const [, index, andAfter] = /^(\d+)(\+?)$/.exec(first) ?? [];
    if (index !== undefined) {
      const from = Number(index);
      const ones = andAfter === '' ? given.slice(from, from + 1) : given.slice(from);
      return ones.filter(({ name }) => name === undefined).map(({ value }) => value);
    }
    const named = given.filter(({ name }) => name === first).map(({ value }) => value);
    if (this.#hasNoOptionObjects) return named;
    const positional = given.filter(({ name }) => name === undefined).map(({ value }) => value);
    return [...named, ...this.#follow(positional, [first], beside)];
  }

  #follow(values: readonly Expression[], path: readonly string[], beside?: RegExp): readonly Expression[] {
    const [key, ...rest] = path;
    if (key === undefined) return values;
    const entries = values
      .flatMap((value) => this.#values.elements(value).filter((element) => element.kind === 'mapping'))
      .filter(({ entries }) => rest.length > 0 || beside === undefined || hasKey(entries, beside))
      .flatMap(({ entries }) => entries);
    const next =
      key === '@keys'
        ? entries.flatMap(({ text }) => (text === undefined ? [] : [text]))
        : entries.filter((entry) => key === '*' || entry.key === key).map(({ value }) => value);
    return this.#follow(next, rest, beside);
  }
}

function isOnChain({ callee }: Call, { chain }: Rule): boolean {
  return chain === undefined || (callee.kind === 'member' && chain.test(chainOf(callee.of)));
}

function chainOf(link: Expression): string {
  if (link.kind === 'call') return `${chainOf(link.callee)}(${said(link.arguments[0]?.value ?? other)})`;
  return link.kind === 'member' ? `${chainOf(link.of)}.${link.name}` : said(link);
}

function hasKey(entries: readonly Entry[], like: RegExp): boolean {
  return entries.some(({ key }) => like.test(key));
}

/**
 * Modules of the program itself, which may pass on what a library has: `./kafka`, `../messaging/producer`.
 */
const own = /^(?!@[a-z])(?:[.@~#/]|src\/|app[/.]|lib\/)/;

const saysNothing =
  /^(?:unknown|any|object|Object|var|val|dynamic|T|mixed|Any|interface|self|Self|auto|let|null|ReturnType|InstanceType|Awaited|Namespace|\w*Mock|create_autospec|patch)$/;
