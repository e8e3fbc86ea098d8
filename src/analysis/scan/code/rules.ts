/**
 * Defines the format of library rules and matches them against a program. A rule describes a call,
 * constructor, annotation or struct that takes a topic name, and specifies which argument holds the name.
 * `valueResolver.ts` then resolves the matched arguments to strings.
 */

import { addTo } from '../../../base/collections/multimap.ts';
import type { NameHint } from '../../../formats/naming/nameHint.ts';
import { validateTopicName } from '../../../formats/naming/validity.ts';
import { equalsAny } from '../patterns.ts';
import type { NameOccurrence, RecogniserResult, TentativeReason, TopicRole } from '../recogniserResult.ts';
import type { IdKind } from './ids/idSites.ts';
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
import type { ValueLookup } from './resolve/openFile.ts';
import type { TypeResolver } from './resolve/typeResolver.ts';
import { getRole, isAdministrative } from './roles.ts';
import type { TopicExtractor } from './topicExtractors.ts';

/** Describes how code uses a topic: whether it reads, writes or manages the topic. */
export interface UsePurpose {
  /** Set if the value is an ID instead of a topic. */
  readonly id?: IdKind;
  readonly role: TopicRole | undefined;
  /** Set if the value counts as a topic only when other files confirm it. */
  readonly tentative?: TentativeReason | undefined;
  /** The call creates, describes or deletes the topic. */
  readonly isAdministrative?: true | undefined;
}

/** A call site that uses a topic. */
export interface TopicCallSite extends UsePurpose {
  readonly offset: number;
  /**
   * The ID of the wrapper parameter or property (the sink) that this call passes the topic to. See `sinkId`.
   */
  readonly supplies?: string;
  /** True if the name is that of a MicroProfile or Spring channel, which the settings map to a topic. */
  readonly isChannel?: true | undefined;
  /** True if the call only sets the topic for records that name none. */
  readonly isDefaultTopic?: true | undefined;
  /** Set if one call gives a record its topic, and another call sends the record. */
  readonly record?: 'created' | 'sent' | 'sentToDefault' | undefined;
  readonly nameHint?: NameHint | undefined;
  /**
   * Unset for a normal use. A `nameOnly` use is never shown on the topic map. A `fallback` use is shown only
   * if the topic has no other use with the same role.
   */
  readonly certainty?: 'fallback' | 'nameOnly' | undefined;
}

/** An expression that is used as a topic name. */
export interface TopicSite {
  readonly value: Expression;
  /** The separator, if a string can contain several names. */
  readonly separator?: string | undefined;
  readonly through?: NameOccurrence['through'];
  /** Replaces `use.tentative` if `use` is undefined. See `UsePurpose.tentative`. */
  readonly tentative?: TentativeReason | undefined;
  /**
   * The call that uses the topic. Undefined if that call is in another file, or if the expression is only
   * compared with a topic.
   */
  readonly use?: TopicCallSite | undefined;
}

export interface LibraryRule {
  readonly form: 'call' | 'new' | 'annotation' | 'struct';
  /** The unqualified name of the function, constructor or annotation, or the type of the struct. */
  readonly name: RegExp;
  /**
   * Matches the receiver's type, or its name if the type is unknown. A rule without `on` matches calls with
   * any receiver, or with none.
   */
  readonly on?: RegExp;
  /**
   * If `on` is set, lets the rule also match a call without a receiver, such as an inherited method in a
   * subclass of a library class.
   */
  readonly allowsNoReceiver?: true;
  /**
   * Selectors for the topic arguments. `0` is the first argument, `1+` is the second and all later ones, and
   * `topic` is a named argument or a key of a mapping argument. A selector may continue with `.key` for one
   * value, `.*` for all values, or `.@keys` for the keys. Lists are flattened.
   */
  readonly topicAt: readonly string[];
  /** The rule applies only in files that import a matching module. */
  readonly library?: RegExp;
  /**
   * The struct's type must be imported from `library`. Used for names that projects also give to their own
   * types, such as `Message`.
   */
  readonly isLibraryType?: true;
  /**
   * The object that contains the topic must also have a key that matches this pattern. This distinguishes a
   * Kafka record from a message of another messaging system.
   */
  readonly siblingKey?: RegExp;
  /**
   * The first argument must be a matching literal or constant: `ConfigResource(RESOURCE_TOPIC, "orders")`.
   */
  readonly first?: RegExp;
  /** The rule does not apply if any argument is a matching constant, such as `Transport.RMQ`. */
  readonly unless?: RegExp;
  /** The required number of arguments, if other overloads have a different meaning. */
  readonly arguments?: readonly [min: number, max: number];
  /** The separator, if a string can contain several names. */
  readonly separator?: string;
  /**
   * The calls before this one must match this pattern. They are formatted with only their first arguments:
   * `TableDescriptor.forConnector(kafka).format(json)`.
   */
  readonly chain?: RegExp;
  /** Extracts the names from the selected arguments. */
  readonly extract?: TopicExtractor;
  /**
   * True if the call itself shows that Kafka is used. The rule then also applies to libraries that support
   * several messaging systems, and in files that import no Kafka library.
   */
  readonly impliesKafka?: true;
  /**
   * A file is parsed for this rule only if its text also matches this pattern. Used for rules whose call name
   * is common.
   */
  readonly hint?: RegExp;
  /** The role, if the call's name does not indicate it. `none` overrides a misleading name. */
  readonly role?: TopicRole | 'none';
  readonly tentative?: TentativeReason;
  readonly isChannel?: true;
  readonly isDefaultTopic?: true;
  readonly record?: TopicCallSite['record'];
}

/** The library rules of a language, and the settings for matching them. */
export interface LanguageRules {
  readonly rules: readonly LibraryRule[];
  /**
   * The modules of Kafka libraries. In a file that imports none of them, only rules with `impliesKafka`
   * apply.
   */
  readonly libraries: RegExp;
  /**
   * Modules that neither enable the rules nor indicate another messaging system. These are the project's own
   * modules, and libraries that support several messaging systems.
   */
  readonly neutralModules?: RegExp;
  /**
   * Lets one file show that a whole application uses Kafka. For example, NestJS handlers do not mention
   * Kafka, but `main.ts` does. `declaration` matches the text of `main.ts`, and `prefilter` matches the text
   * of the handlers. If `otherBrokers` also matches in the application, the messaging system is ambiguous.
   */
  readonly projectWide?: {
    readonly module: RegExp;
    readonly declaration: RegExp;
    readonly prefilter: RegExp;
    readonly otherBrokers: RegExp;
  };
  /**
   * True if the language's libraries take named arguments but no options objects. Positional arguments then
   * need not be resolved.
   */
  readonly hasNoOptionObjects?: boolean;
  /**
   * The types of Kafka clients that other files may use through a field of a class. See `ClientFieldSink`.
   */
  readonly clientTypes?: RegExp;
  /**
   * Finds the names in a literal that may contain placeholders. By default, the whole literal is the name.
   */
  readonly expand?: (text: StringLiteral) => RecogniserResult;
}

/**
 * Matches a comparison such as `record.topic == "orders"`, in any language. The string counts as a topic
 * name, but the comparison does not count as a use of the topic.
 */
export const topicComparisonRule: LibraryRule = {
  form: 'call',
  name: /^(?:==|equals(?:IgnoreCase)?)$/,
  on: /^topic$/i,
  topicAt: ['0'],
};

/**
 * Applies the rules of the imported libraries, and returns the expressions that the program uses as topic
 * names.
 */
export function findTopicSites(
  { imports, structs, calls, declarations }: Program,
  { rules, libraries, neutralModules = localModule, hasNoOptionObjects = false }: LanguageRules,
  values: ValueLookup,
  types: TypeResolver,
): readonly TopicSite[] {
  const modules = imports.map(({ module }) => module);
  const usesKafka = modules.some((module) => libraries.test(module));
  const matcher = new RuleMatcher(values, types, [libraries, neutralModules], hasNoOptionObjects);
  const activeRules = (
    usesKafka ? [...rules, topicComparisonRule] : rules.filter(({ impliesKafka }) => impliesKafka)
  ).filter(({ library }) => library === undefined || modules.some((module) => library.test(module)));
  const callsByName = groupByName(calls, types);
  return activeRules.flatMap((rule) => {
    const candidates: readonly (Call | Mapping)[] =
      rule.form === 'struct'
        ? structs
        : [...callsByName].flatMap(([name, callsWithName]) => (rule.name.test(name) ? callsWithName : []));
    return candidates.flatMap((candidate) => {
      const expressions = matcher
        .findTopicExpressions(candidate, rule)
        .filter((value) => rule !== topicComparisonRule || !isIllegalName(value));
      const isUse = expressions.length > 0 && rule !== topicComparisonRule;
      const use = isUse
        ? {
            offset: candidate.offset,
            role: getRole(rule, candidate, declarations),
            isChannel: rule.isChannel,
            isDefaultTopic: rule.isDefaultTopic,
            record: rule.record,
            tentative: rule.tentative,
            isAdministrative: isAdministrative(candidate),
          }
        : undefined;
      return expressions.map((value) => ({ value, separator: rule.separator, use }));
    });
  });
}

/**
 * Groups the calls by name. A file has far fewer distinct names than calls, so testing each rule against the
 * names is faster.
 */
function groupByName(calls: readonly Call[], types: TypeResolver): ReadonlyMap<string, readonly Call[]> {
  const byName = new Map<string, Call[]>();
  for (const call of calls) {
    for (const name of new Set(types.getCalleeNames(call.callee))) {
      addTo(byName, name, call);
    }
  }
  return byName;
}

/**
 * Returns true for a literal that is not a legal topic name. For example, `topic == "."` is validation code
 * and does not refer to a topic.
 */
function isIllegalName(value: Expression): boolean {
  return value.kind === 'text' && validateTopicName(value.value) !== undefined;
}

class RuleMatcher {
  readonly #values: ValueLookup;
  readonly #types: TypeResolver;
  readonly #allowedModules: readonly RegExp[];
  readonly #hasNoOptionObjects: boolean;
  readonly #otherLibraryCache = new Map<Expression, boolean>();

  constructor(
    values: ValueLookup,
    types: TypeResolver,
    allowedModules: readonly RegExp[],
    hasNoOptionObjects: boolean,
  ) {
    this.#hasNoOptionObjects = hasNoOptionObjects;
    this.#values = values;
    this.#types = types;
    this.#allowedModules = allowedModules;
  }

  /** Returns the topic expressions of a call or struct, or none if the rule does not match. */
  findTopicExpressions(candidate: Call | Mapping, rule: LibraryRule): readonly Expression[] {
    if (candidate.kind === 'mapping') {
      if (rule.form !== 'struct' || !rule.name.test(simpleTypeName(candidate.type ?? ''))) return [];
      if (this.#isFromOtherLibrary(candidate)) return [];
      const modules = this.#types.getModules(candidate);
      if (rule.isLibraryType && !modules.some((module) => rule.library?.test(module))) return [];
      return this.#selectAll([{ value: candidate }], rule);
    }
    if (!this.#matchesCall(candidate, rule) || !matchesChain(candidate, rule)) return [];
    const args = this.#selectAll(candidate.arguments, rule);
    return rule.extract?.(args, this.#values) ?? args;
  }

  #matchesCall(
    call: Call,
    { form, on, allowsNoReceiver, first, unless, impliesKafka, arguments: argumentCount }: LibraryRule,
  ): boolean {
    if (call.form !== form) return false;
    if (first !== undefined && !first.test(expressionText(call.arguments[0]?.value ?? unknownValue)))
      return false;
    if (unless !== undefined && call.arguments.some(({ value }) => unless.test(expressionText(value))))
      return false;
    if (
      argumentCount !== undefined &&
      (call.arguments.length < argumentCount[0] || call.arguments.length > argumentCount[1])
    )
      return false;
    if (!impliesKafka && this.#isFromOtherLibrary(call.callee)) return false;
    const isOnReceiver =
      on === undefined ||
      (call.callee.kind === 'member'
        ? this.#matchesReceiver(call.callee.object, on)
        : allowsNoReceiver === true);
    return isOnReceiver && !this.#types.isProjectFunction(call.callee);
  }

  #matchesReceiver(receiver: Expression, on: RegExp): boolean {
    const types = this.#types.getTypes(receiver).filter((type) => !uninformativeType.test(type));
    if (types.length > 0) return types.some((type) => on.test(type));
    return on.test(simpleName(receiver) ?? '');
  }

  /** Returns true if the imports show that the expression belongs to a library other than Kafka's. */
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

  #selectAll(args: readonly Argument[], { topicAt, siblingKey }: LibraryRule): readonly Expression[] {
    return topicAt.flatMap((selector) => {
      const [argumentSelector = '', ...path] = selector.split('.');
      const selectedArguments = this.#selectArguments(
        args,
        argumentSelector,
        path.length === 0 ? siblingKey : undefined,
      );
      return this.#followPath(selectedArguments, path, siblingKey);
    });
  }

  #selectArguments(args: readonly Argument[], selector: string, siblingKey?: RegExp): readonly Expression[] {
    const [, index, plusSign] = /^(\d+)(\+?)$/.exec(selector) ?? [];
    if (index !== undefined) {
      const from = Number(index);
      const selected = plusSign === '' ? args.slice(from, from + 1) : args.slice(from);
      return selected.filter(({ name }) => name === undefined).map(({ value }) => value);
    }
    const namedValues = args.filter(({ name }) => name === selector).map(({ value }) => value);
    if (this.#hasNoOptionObjects) return namedValues;
    const positionalValues = args.filter(({ name }) => name === undefined).map(({ value }) => value);
    return [...namedValues, ...this.#followPath(positionalValues, [selector], siblingKey)];
  }

  #followPath(
    values: readonly Expression[],
    path: readonly string[],
    siblingKey?: RegExp,
  ): readonly Expression[] {
    const [key, ...rest] = path;
    if (key === undefined) return values;
    const entries = values
      .flatMap((value) => this.#values.resolveElements(value).filter((element) => element.kind === 'mapping'))
      .filter(({ entries }) => rest.length > 0 || siblingKey === undefined || hasKey(entries, siblingKey))
      .flatMap(({ entries }) => entries);
    const next =
      key === '@keys'
        ? entries.flatMap(({ keyLiteral }) => (keyLiteral === undefined ? [] : [keyLiteral]))
        : entries.filter((entry) => key === '*' || entry.key === key).map(({ value }) => value);
    return this.#followPath(next, rest, siblingKey);
  }
}

function matchesChain({ callee }: Call, { chain }: LibraryRule): boolean {
  return chain === undefined || (callee.kind === 'member' && chain.test(formatChain(callee.object)));
}

/** Formats a chain of members and calls, with only the first argument of each call. */
export function formatChain(link: Expression): string {
  if (link.kind === 'call')
    return `${formatChain(link.callee)}(${expressionText(link.arguments[0]?.value ?? unknownValue)})`;
  return link.kind === 'member' ? `${formatChain(link.object)}.${link.name}` : expressionText(link);
}

function hasKey(entries: readonly MappingEntry[], pattern: RegExp): boolean {
  return entries.some(({ key }) => pattern.test(key));
}

/** The project's own modules, which may re-export a library: `./kafka`, `../messaging/producer`. */
const localModule = /^(?!@[a-z])(?:[.@~#/]|src\/|app[/.]|lib\/)/;

const uninformativeType = equalsAny({
  untyped: /unknown|any|object|Object|var|val|dynamic|T|mixed|Any|interface/,
  inferred: /self|Self|auto|let|null/,
  typeOperators: /ReturnType|InstanceType|Awaited/,
  arguments: /Namespace/,
  mocks: /\w*Mock|create_autospec|patch/,
});
