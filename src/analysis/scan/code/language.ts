/** A programming language: its syntax, and the rules of its Kafka libraries. */
import type { GrammarName } from '../syntaxTree.ts';
import type { Excerpt } from './excerpt.ts';
import type { FileContext } from './findNames.ts';
import type { LanguageRules } from './rules.ts';
import type { LanguageSyntax } from './syntax/languageSyntax.ts';

export interface LanguageDefinition extends LanguageRules {
  readonly paths: RegExp;
  /**
   * A quick text test. It matches every file that contains a topic name, unless only other files use that
   * name as a topic.
   */
  readonly prefilter: RegExp;
  readonly grammar: GrammarName;
  readonly syntax: LanguageSyntax;
}

export interface Language extends LanguageDefinition {
  /**
   * Returns the part of a long text that must be parsed, or undefined to parse all of it.
   * @param context undefined if the file is parsed only for the values that it declares
   */
  readonly excerpt: (text: string, context: FileContext | undefined) => Excerpt | undefined;
}
