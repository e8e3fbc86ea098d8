/** Builds a recogniser from the syntax of a language and the rules of its libraries. */
import { lazy } from '../../../base/lazy.ts';
import type { Recogniser } from '../recogniser.ts';
import { createExcerpt, wordPatterns } from './excerpt.ts';
import { type FileContext, findNames } from './findNames.ts';
import { mayDeclareFactory } from './ids/factoryBeans.ts';
import { idPrefilter } from './ids/idSites.ts';
import type { Language, LanguageDefinition } from './language.ts';
import { declaresOutbox } from './outboxes.ts';
import { toPropertyKey } from './resolve/accessPath.ts';
import { RulePrefilter, wordPattern } from './rulePrefilter.ts';
import { topicComparisonRule } from './rules.ts';
import type { Sink } from './sinks.ts';
import { readProgram } from './syntax/readProgram.ts';
import { hasSqlStatement, sqlStatementPattern } from './syntax/sqlStatements.ts';

/** Only files of at least this length are shortened to an excerpt. Shorter files are parsed in full. */
export const minExcerptedLength = 8_000;

/** Matches the Java and Scala code that `topicComparisonRule` applies to. */
const topicComparison = /\btopic(?:\(\))?\s*(?:\.equals|==|\)\s*\{\s*case\b|match\b)/i;

export function createCodeRecogniser(definition: LanguageDefinition): Recogniser {
  const { paths, prefilter, grammar, syntax, rules, projectWide, clientTypes } = definition;
  // Only these languages have excerpts, because their imports and method bodies can be found without a
  // parser.
  const hasExcerpts = grammar === 'java' || grammar === 'scala';
  const getRulePrefilter = lazy(
    () => new RulePrefilter(hasExcerpts ? rules : [...rules, topicComparisonRule]),
  );
  const clientType = clientTypes && wordPattern(clientTypes);
  const findCallPatterns = (text: string, extraModules: readonly string[] = []): Generator<RegExp> =>
    getRulePrefilter().findCallPatterns(
      text,
      hasExcerpts ? [...findImports(text), ...extraModules] : undefined,
    );
  const getExcerptPatterns = (text: string, { sinks }: FileContext): readonly RegExp[] => [
    ...findCallPatterns(
      text,
      sinks.flatMap((sink) => (sink.kind === 'client' ? sink.modules : [])),
    ),
    ...sinkPatterns(sinks),
    topicComparison,
    idPrefilter,
    ...(hasSqlStatement(text) ? [sqlStatementPattern] : []),
  ];
  const language: Language = {
    ...definition,
    excerpt: (text, context) =>
      hasExcerpts && text.length >= minExcerptedLength && !mayDeclareFactory(text)
        ? createExcerpt(text, grammar === 'java', context ? getExcerptPatterns(text, context) : [])
        : undefined,
  };
  const hasTopicSites = (text: string): boolean =>
    // A Ruby call needs no parentheses, so a text search cannot find it.
    grammar === 'ruby' ||
    findCallPatterns(text).next().done !== true ||
    (hasExcerpts && topicComparison.test(text)) ||
    hasSqlStatement(text) ||
    idPrefilter.test(text) ||
    mayDeclareFactory(text) ||
    clientType?.test(text) === true ||
    projectWide?.declaration.test(text) === true;
  return {
    paths,
    prefilter: new RegExp(`${prefilter.source}|Out[bB]ox`, prefilter.flags),
    mayContainNames: (text) => declaresOutbox(text) || (prefilter.test(text) && hasTopicSites(text)),
    grammar,
    language,
    find: ({ tree }) => (tree === undefined ? { names: [] } : findNames(readProgram(tree, syntax), language)),
  };
}

function findImports(text: string): readonly string[] {
  return Array.from(text.matchAll(/\bimport\s+(?:static\s+)?([\w.]+)/g), ([, module = '']) => module);
}

function sinkPatterns(sinks: readonly Sink[]): readonly RegExp[] {
  const properties = sinks.flatMap((sink) =>
    sink.kind === 'property' ? [toPropertyKey(sink.access[0]?.name ?? '')] : [],
  );
  const setters = wordPatterns(properties.map((name) => `set${name}`)).map(
    ({ source }) => new RegExp(source, 'i'),
  );
  return [
    ...wordPatterns(sinks.map((sink) => (sink.kind === 'property' ? sink.owner : sink.name))),
    ...setters,
  ];
}
