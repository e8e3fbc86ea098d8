/**
 * The recognisers for C, C++, Elixir, Erlang, Groovy, F# and Clojure. These languages are tokenised instead
 * of parsed, and have no cross-file analysis.
 */

import { findNames } from '../code/findNames.ts';
import { csharpRules, expandCsharpLiteral } from '../code/languages/csharp/csharpRules.ts';
import { jvmLibraries, jvmNeutralModules } from '../code/languages/jvm/jvmModules.ts';
import { jvmRules } from '../code/languages/jvm/jvmRules.ts';
import type { LanguageRules } from '../code/rules.ts';
import { expandPlaceholders } from '../code/springPlaceholder.ts';
import type { Recogniser } from '../recogniser.ts';
import type { NameOccurrence } from '../recogniserResult.ts';
import { toOccurrence } from '../text/names.ts';
import { cRules } from './cRules.ts';
import { erlangRules } from './erlangRules.ts';
import { buildTokenProgram, type TokenSyntax } from './tokenProgram.ts';
import { type Lexicon, type Token, tokenise } from './tokens.ts';

interface TokenLanguage extends TokenSyntax, LanguageRules {
  readonly paths: RegExp;
  /** Matches the modules that a file uses. The optional group captures the local name. */
  readonly imports: RegExp;
}

function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'));
}

// An unterminated token extends to the end of the line or file, so that the text is scanned only once.
const doubleQuoted = /"(?:\\.|[^"\\\n])*"?/;
const singleQuoted = /'(?:\\.|[^'\\\n])*'?/;
const multilineString = /"""[\s\S]*?(?:"""|$)|'''[\s\S]*?(?:'''|$)/;
const character = /'(?:\\.|[^'\\\n])'/;
const comment = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/;
const typeArguments = /(?<=\w)(?:<[\w ,.:<>?*'[\]]{0,200}>|\[\])/;

const erlang = { rules: erlangRules, libraries: /kafka|kaffe|\bbrod/i, imports: /Kafka|[kK]affe|\bbrod/g };

const languages: readonly TokenLanguage[] = [
  {
    paths: /\.(?:[ch](?:pp|xx)?|cc|hh)$/,
    rules: cRules,
    libraries: /kafka/i,
    imports: /#include[ \t]*["<][\w./-]+|\brd_kafka_|kafka::/gi,
    skipped: anyOf(comment, typeArguments, /#[ \t]*(?:if|el|endif|include|pragma).*/),
    opaque: anyOf(character, /R"\w*\([\s\S]*?(?:\)\w*"|$)/),
    text: doubleQuoted,
    word: /#?\w+/,
    member: /^(?:\.|->|::)$/,
    constant: /^#define /,
    type: /^(?:[A-Z]\w*[a-z]|string|vector)$/,
  },
  {
    ...erlang,
    paths: /\.exs?$/,
    skipped: /#.*/,
    opaque: anyOf(multilineString, singleQuoted, /\?\\?\S/),
    text: doubleQuoted,
    word: /[:@]?\w+[?!]?/,
    member: /^\.$/,
    constant: / @\w+$/,
  },
  {
    ...erlang,
    paths: /\.[eh]rl$/,
    skipped: /%.*|\?/,
    opaque: anyOf(multilineString, doubleQuoted, singleQuoted, /\$\\?./),
    text: /<<"[^"\n]*"(?:\/utf8)?>>/,
    word: /\w+/,
    member: /^:$/,
  },
  {
    paths: /\.groovy$/,
    rules: jvmRules,
    libraries: jvmLibraries,
    neutralModules: jvmNeutralModules,
    expand: expandPlaceholders,
    imports: /(?<=^import (?:static )?)[\w.]+\.(?:(\w+)|\*)/gm,
    skipped: anyOf(comment, typeArguments),
    opaque: multilineString,
    text: anyOf(doubleQuoted, singleQuoted),
    word: /\w+/,
    member: /^\.$/,
    type: /^[A-Z]\w*[a-z]$/,
  },
  {
    paths: /\.fsx?$/,
    // In F#, `new` is optional.
    rules: csharpRules.flatMap((rule) => (rule.form === 'new' ? [rule, { ...rule, form: 'call' }] : [rule])),
    libraries: /kafka/i,
    expand: expandCsharpLiteral,
    imports: /(?<=\bopen )[\w.]+/g,
    skipped: anyOf(/\/\/.*|\(\*(?!\))[\s\S]*?(?:\*\)|$)/, typeArguments),
    opaque: anyOf(multilineString, character),
    text: doubleQuoted,
    word: /\w+/,
    member: /^\.$/,
  },
];

function createTokenRecogniser(language: TokenLanguage): Recogniser {
  return {
    paths: language.paths,
    prefilter: /kafka|kaffe|\bbrod/i,
    find: ({ text }) => {
      const imports = [...text.matchAll(language.imports)].map(([module, local]) => ({ module, local }));
      return findNames({ ...buildTokenProgram(text, language), imports }, language);
    },
  };
}

const clojure: Lexicon = {
  skipped: /;.*|,/,
  opaque: /\\./,
  text: /"(?:\\.|[^"\\])*"?/,
  word: /[^\s,;"()[\]{}]+/,
};

/** Finds the literal names in Jackdaw topic definitions and in the constructors of Kafka's own classes. */
function findClojureTopics(tokens: readonly Token[]): readonly NameOccurrence[] {
  return tokens.flatMap(({ kind, text, start, children }, index) => {
    const previous = tokens[index - 1]?.text ?? '';
    if (kind !== 'text') return previous === '#_' ? [] : findClojureTopics(children);
    const isTopic = /^(?::topic-name|(?:ProducerRecord|TopicPartition|NewTopic)\.)$/.test(previous);
    return isTopic ? toOccurrence({ value: text.slice(1, -1), start: start + 1 }) : [];
  });
}

export const tokenRecognisers: readonly Recogniser[] = [
  ...languages.map(createTokenRecogniser),
  {
    paths: /\.cljc?$/,
    prefilter: /jackdaw\.|org\.apache\.kafka/,
    find: ({ text }) => ({ names: findClojureTopics(tokenise(text, clojure)) }),
  },
];
