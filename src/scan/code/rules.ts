/**
 * The tables of libraries, as data, and how they are held against a program: which calls, constructions,
 * annotations and structs take a topic name, and where in them. What a name stands for is `values.ts`'s
 * matter.
 */

import { addTo } from '../../base/multimap.ts';
import { validateTopicName } from '../../naming/validity.ts';
import type { NameOccurrence, RecogniserResult, TentativeReason, TopicRole } from '../recogniser.ts';
import type { TopicExtractor } from './picks.ts';
import {
  type Argument,
  type Call,
  type Expression,
  expressionText,
  type Mapping,
  type MappingEntry,
  type Program,
  type StringLiteral,
  simpleName,
  simpleTypeName,
  unknownValue,
} from './program.ts';
import { inferRole, isAdministrative } from './roles.ts';
import type { TypeResolver } from './types.ts';
import type { ValueResolver } from './values.ts';

/** The direction and kind of a use. */
export interface UsePurpose {
  readonly role: TopicRole | undefined;
  /** Set if the value is a topic only with evidence from other files. */
  readonly tentative?: TentativeReason | undefined;
  /** The call creates, describes or deletes the topic. */
  readonly isAdministrative?: true | undefined;
}

/** A call that does something with a topic. */
export interface TopicCallSite extends UsePurpose {
  readonly offset: number;
  /** The sink that the call passes the topic to. See `sinkId`. */
  readonly supplies?: string;
  /**
   * `nameOnly` uses are not on the map. `fallback` uses are on it only if the topic has no other use with the
   * same role.
   */
  readonly certainty?: 'fallback' | 'nameOnly' | undefined;
}

/** An expression where a topic belongs. */
export interface TopicSite {
  readonly value: Expression;
  /** Its texts hold several names with this between them. */
  readonly separator?: string | undefined;
  readonly through?: NameOccurrence['through'];
  /** For a place without a use. See `UsePurpose.tentative`. */
  readonly tentative?: TentativeReason | undefined;
  /** Undefined for what another file uses. */
  readonly use?: TopicCallSite | undefined;
}

export interface LibraryRule {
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
  readonly pick?: TopicExtractor;
  /**
   * The call itself says Kafka: it holds in a library for many brokers, and in a file that imports none of
   * Kafka's.
   */
  readonly saysKafka?: true;
  /** For a common name: what else a file must say to be worth parsing. */
  readonly hint?: RegExp;
  /** Where the name does not tell it. */
  readonly role?: TopicRole;
  readonly tentative?: TentativeReason;
}

/** What there is to say of a language beside its syntax. */
export interface LanguageRules {
  readonly rules: readonly LibraryRule[];
  /**
   * Modules of Kafka libraries: a file that imports none of them holds no names, but see `LibraryRule.saysKafka`.
   */
  readonly libraries: RegExp;
  /**
   * Modules that open no file, and yet are not foreign where they meet Kafka's: the program's own, and those
   * that serve several brokers.
   */
  readonly neutralModules?: RegExp;
  /**
   * Modules by which one file of a project tells the broker of all: NestJS's handlers say nothing of Kafka,
   * `main.ts` does. `declaration` is how it says so, `prefilter` what the files hold that it speaks for. A project that
   * also says `otherBrokers` has several brokers, and nobody can tell which is meant.
   */
  readonly projectWide?: {
    readonly module: RegExp;
    readonly declaration: RegExp;
    readonly prefilter: RegExp;
    readonly otherBrokers: RegExp;
  };
  /**
   * The language's libraries take named arguments, but no objects of options. Other arguments need not be
   * resolved then.
   */
  readonly hasNoOptionObjects?: boolean;
  /** The types of clients that other files may reach through a field. See `ClientField`. */
  readonly clientTypes?: RegExp;
  /** Makes names of a literal; undefined for the literal itself. For texts with placeholders in them. */
  readonly expand?: (text: StringLiteral) => RecogniserResult;
}

/** Of a record's topic with a text, which every language has: it does nothing with the topic. */
export const topicComparisonRule: LibraryRule = {
  form: 'call',
  name: /^(?:==|equals(?:IgnoreCase)?)$/,
  on: /^topic$/i,
  places: ['0'],
};

/** What stands where a topic belongs, by the rules of the libraries that the program uses. */
export function findTopicSites(
  { imports, structs, calls }: Program,
  { rules, libraries, neutralModules = localModule, hasNoOptionObjects = false }: LanguageRules,
  values: ValueResolver,
  types: TypeResolver,
): readonly TopicSite[] {
  const modules = imports.map(({ module }) => module);
  const usesKafka = modules.some((module) => libraries.test(module));
  const matcher = new RuleMatcher(values, types, [libraries, neutralModules], hasNoOptionObjects);
  const activeRules = (
    usesKafka ? [...rules, topicComparisonRule] : rules.filter(({ saysKafka }) => saysKafka)
  ).filter(({ library }) => library === undefined || modules.some((module) => library.test(module)));
  const callsByName = groupByName(calls, types);
  return activeRules.flatMap((rule) => {
    const candidates: readonly (Call | Mapping)[] =
      rule.form === 'struct'
        ? structs
        : [...callsByName].flatMap(([name, named]) => (rule.name.test(name) ? named : []));
    return candidates.flatMap((candidate) => {
      const expressions = matcher
        .findTopicExpressions(candidate, rule)
        .filter((value) => rule !== topicComparisonRule || !isIllegalName(value));
      const isUse = expressions.length > 0 && rule !== topicComparisonRule;
      const use = isUse
        ? {
            at: candidate.offset,
            role: rule.role ?? inferRole(candidate),
            tentative: rule.tentative,
            isAdministrative: isAdministrative(candidate),
          }
        : undefined;
      return expressions.map((value) => ({ value, separator: rule.separator, use }));
    });
  });
}

/** A file has far fewer distinct names than calls, so each rule is tested against the names. */
function groupByName(calls: readonly Call[], types: TypeResolver): ReadonlyMap<string, readonly Call[]> {
  const byName = new Map<string, Call[]>();
  for (const call of calls) {
    for (const name of new Set(types.getCalleeNames(call.callee))) {
      addTo(byName, name, call);
    }
  }
  return byName;
}

/** `topic == "."` checks a name, and names no topic. */
function isIllegalName(value: Expression): boolean {
  return value.kind === 'text' && validateTopicName(value.value) !== undefined;
}

class RuleMatcher {
  readonly #values: ValueResolver;
  readonly #types: TypeResolver;
  readonly #allowedModules: readonly RegExp[];
  readonly #hasNoOptionObjects: boolean;
  readonly #otherLibraryCache = new Map<Expression, boolean>();

  constructor(
    values: ValueResolver,
    types: TypeResolver,
    allowedModules: readonly RegExp[],
    hasNoOptionObjects: boolean,
  ) {
    this.#hasNoOptionObjects = hasNoOptionObjects;
    this.#values = values;
    this.#types = types;
    this.#allowedModules = allowedModules;
  }

  /** What a call or a struct has by a rule where topics stand. */
  findTopicExpressions(candidate: Call | Mapping, rule: LibraryRule): readonly Expression[] {
    if (candidate.kind === 'mapping') {
      if (rule.form !== 'struct' || !rule.name.test(simpleTypeName(candidate.type ?? ''))) return [];
      if (this.#isFromOtherLibrary(candidate)) return [];
      return this.#selectAll([{ value: candidate }], rule);
    }
    if (!this.#matchesCall(candidate, rule) || !matchesChain(candidate, rule)) return [];
    const args = this.#selectAll(candidate.arguments, rule);
    return rule.pick?.(args, this.#values) ?? args;
  }

  #matchesCall(
    call: Call,
    { form, on, bare, first, unless, saysKafka, arguments: count }: LibraryRule,
  ): boolean {
    if (call.form !== form) return false;
    if (first !== undefined && !first.test(expressionText(call.arguments[0]?.value ?? unknownValue)))
      return false;
    if (unless !== undefined && call.arguments.some(({ value }) => unless.test(expressionText(value))))
      return false;
    if (count !== undefined && (call.arguments.length < count[0] || call.arguments.length > count[1]))
      return false;
    if (!saysKafka && this.#isFromOtherLibrary(call.callee)) return false;
    const isOnReceiver =
      on === undefined ||
      (call.callee.kind === 'member' ? this.#matchesReceiver(call.callee.object, on) : bare === true);
    return isOnReceiver && !this.#types.isProjectFunction(call.callee);
  }

  #matchesReceiver(receiver: Expression, on: RegExp): boolean {
    const types = this.#types.getTypes(receiver).filter((type) => !uninformativeType.test(type));
    if (types.length > 0) return types.some((type) => on.test(type));
    return on.test(simpleName(receiver) ?? '');
  }

  /** True where the file tells that it belongs to another library. */
  #isFromOtherLibrary(expression: Expression): boolean {
    const result = this.#otherLibraryCache.get(expression) ?? this.#computeIsFromOtherLibrary(expression);
    this.#otherLibraryCache.set(expression, result);
    return result;
  }

  #computeIsFromOtherLibrary(expression: Expression): boolean {
    const modules = this.#types.getModules(expression);
    return (
      modules.length > 0 &&
      !modules.some((module) => this.#allowedModules.some((pattern) => pattern.test(module)))
    );
  }

  #selectAll(args: readonly Argument[], { places, beside }: LibraryRule): readonly Expression[] {
    return places.flatMap((selector) => {
      const [first = '', ...path] = selector.split('.');
      const start = this.#selectArguments(args, first, path.length === 0 ? beside : undefined);
      return this.#followPath(start, path, beside);
    });
  }

  #selectArguments(args: readonly Argument[], first: string, beside?: RegExp): readonly Expression[] {
    const [, index, andAfter] = /^(\d+)(\+?)$/.exec(first) ?? [];
    if (index !== undefined) {
      const from = Number(index);
      const selected = andAfter === '' ? args.slice(from, from + 1) : args.slice(from);
      return selected.filter(({ name }) => name === undefined).map(({ value }) => value);
    }
    const named = args.filter(({ name }) => name === first).map(({ value }) => value);
    if (this.#hasNoOptionObjects) return named;
    const positional = args.filter(({ name }) => name === undefined).map(({ value }) => value);
    return [...named, ...this.#followPath(positional, [first], beside)];
  }

  #followPath(
    values: readonly Expression[],
    path: readonly string[],
    beside?: RegExp,
  ): readonly Expression[] {
    const [key, ...rest] = path;
    if (key === undefined) return values;
    const entries = values
      .flatMap((value) => this.#values.resolveElements(value).filter((element) => element.kind === 'mapping'))
      .filter(({ entries }) => rest.length > 0 || beside === undefined || hasKey(entries, beside))
      .flatMap(({ entries }) => entries);
    const next =
      key === '@keys'
        ? entries.flatMap(({ keyLiteral }) => (keyLiteral === undefined ? [] : [keyLiteral]))
        : entries.filter((entry) => key === '*' || entry.key === key).map(({ value }) => value);
    return this.#followPath(next, rest, beside);
  }
}

function matchesChain({ callee }: Call, { chain }: LibraryRule): boolean {
  return chain === undefined || (callee.kind === 'member' && chain.test(formatChain(callee.object)));
}

function formatChain(link: Expression): string {
  if (link.kind === 'call')
    return `${formatChain(link.callee)}(${expressionText(link.arguments[0]?.value ?? unknownValue)})`;
  return link.kind === 'member' ? `${formatChain(link.object)}.${link.name}` : expressionText(link);
}

function hasKey(entries: readonly MappingEntry[], pattern: RegExp): boolean {
  return entries.some(({ key }) => pattern.test(key));
}

/**
 * Modules of the program itself, which may pass on what a library has: `./kafka`, `../messaging/producer`.
 */
const localModule = /^(?!@[a-z])(?:[.@~#/]|src\/|app[/.]|lib\/)/;

const uninformativeType =
  /^(?:unknown|any|object|Object|var|val|dynamic|T|mixed|Any|interface|self|Self|auto|let|null|ReturnType|InstanceType|Awaited|Namespace|\w*Mock|create_autospec|patch)$/;
