/** Builds a recogniser from the syntax of a language and the rules of its libraries. */
import type { GrammarName, Recogniser } from '../recogniser.ts';
import { propertyKey } from './access.ts';
import { type Excerpt, excerptOf, wordPatterns } from './excerpt.ts';
import { type FileContext, findNames } from './findNames.ts';
import { declaresOutbox } from './outboxes.ts';
import { readProgram, type Syntax } from './readProgram.ts';
import { comparison, type Dialect } from './rules.ts';
import { RuleWords, wordPattern } from './ruleWords.ts';
import type { Sink } from './sinks.ts';
import { hasStatement, statementPattern } from './statements.ts';

export interface LanguageDefinition extends Dialect {
  readonly paths: RegExp;
  /** Matches every file that contains a name, unless another file makes that name a topic. */
  readonly gate: RegExp;
  readonly grammar: GrammarName;
  readonly syntax: Syntax;
}

export interface Language extends LanguageDefinition {
  /**
   * Returns the part of a long text that has to be parsed, or undefined for all of it.
   * @param context undefined if the file is parsed only for the values that it declares
   */
  readonly excerpt: (text: string, context: FileContext | undefined) => Excerpt | undefined;
}

/** Shorter files are parsed whole. */
export const minExcerptedLength = 8_000;

/** The forms of `comparison` in Java and Scala. */
const topicComparison = /\btopic(?:\(\))?\s*(?:\.equals|==|\)\s*\{\s*case\b|match\b)/i;

export function codeRecogniser(definition: LanguageDefinition): Recogniser {
  const { paths, gate, grammar, syntax, rules, projectWide, clientTypes } = definition;
  // Only these languages are shortened. Their imports and method bodies can be found without a parser.
  const hasExcerpts = grammar === 'java' || grammar === 'scala';
  const words = new RuleWords(hasExcerpts ? rules : [...rules, comparison]);
  const clientType = clientTypes && wordPattern(clientTypes);
  const callsIn = (text: string, more: readonly string[] = []): Generator<RegExp> =>
    words.callsIn(text, hasExcerpts ? [...importsIn(text), ...more] : undefined);
  const neededIn = (text: string, { sinks }: FileContext): readonly RegExp[] => [
    ...callsIn(
      text,
      sinks.flatMap((sink) => (sink.kind === 'client' ? sink.modules : [])),
    ),
    ...sinkPatterns(sinks),
    topicComparison,
    ...(hasStatement(text) ? [statementPattern] : []),
  ];
  const language: Language = {
    ...definition,
    excerpt: (text, context) =>
      hasExcerpts && text.length >= minExcerptedLength
        ? excerptOf(text, grammar === 'java', context ? neededIn(text, context) : [])
        : undefined,
  };
  const hasPlaces = (text: string): boolean =>
    // A call in Ruby has no punctuation that a text could be searched for.
    grammar === 'ruby' ||
    callsIn(text).next().done !== true ||
    (hasExcerpts && topicComparison.test(text)) ||
    hasStatement(text) ||
    clientType?.test(text) === true ||
    projectWide?.said.test(text) === true;
  return {
    paths,
    gate: new RegExp(`${gate.source}|Out[bB]ox`, gate.flags),
    mayName: (text) => declaresOutbox(text) || (gate.test(text) && hasPlaces(text)),
    grammar,
    language,
    find: ({ tree }) => (tree === undefined ? { names: [] } : findNames(readProgram(tree, syntax), language)),
  };
}

function importsIn(text: string): readonly string[] {
  return Array.from(text.matchAll(/\bimport\s+(?:static\s+)?([\w.]+)/g), ([, module = '']) => module);
}

function sinkPatterns(sinks: readonly Sink[]): readonly RegExp[] {
  const properties = sinks.flatMap((sink) =>
    sink.kind === 'property' ? [propertyKey(sink.access[0]?.name ?? '')] : [],
  );
  const setters = wordPatterns(properties.map((name) => `set${name}`)).map(
    ({ source }) => new RegExp(source, 'i'),
  );
  return [
    ...wordPatterns(sinks.map((sink) => (sink.kind === 'property' ? sink.owner : sink.name))),
    ...setters,
  ];
}
