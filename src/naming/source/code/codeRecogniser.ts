/** Makes a recogniser of a language's syntax and the rules of its libraries. */
import type { GrammarName, Recogniser } from '../recogniser.ts';
import { findNames } from './findNames.ts';
import { readProgram, type Syntax } from './readProgram.ts';
import { comparison, type Dialect } from './rules.ts';
import { wordsOf } from './ruleWords.ts';
import { hasStatement } from './statements.ts';

export interface Language extends Dialect {
  readonly paths: RegExp;
  /** Stands in every file that holds a name, unless another file makes a topic of it. */
  readonly gate: RegExp;
  readonly grammar: GrammarName;
  readonly syntax: Syntax;
}

export function codeRecogniser(language: Language): Recogniser {
  const { paths, gate, grammar, syntax, rules, projectWide } = language;
  const hasWords = wordsOf([...rules, comparison]);
  return {
    paths,
    gate,
    // Ruby calls without a sign that a text could be searched for.
    mayName: (text) =>
      grammar === 'ruby' || hasWords(text) || hasStatement(text) || projectWide?.said.test(text) === true,
    grammar,
    language,
    find: ({ tree }) => (tree === undefined ? { names: [] } : findNames(readProgram(tree, syntax), language)),
  };
}
