/**
 * Finds topic names in the code blocks and inline commands of Markdown and similar files. Prose is ignored.
 * The names are marked with `NameOccurrence.mention`.
 */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { CodeExample, NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import {
  findInBlocks,
  findInEnvironment,
  findInJson,
  findInProperties,
  findInSections,
  findInXml,
  findInYaml,
} from './configuration.ts';
import { findShellTopics, mentionsKafkaTool } from './kafkaCommands.ts';
import { deduplicateNames, shiftOccurrence } from './names.ts';
import { findInDockerfile, findInShell } from './shell.ts';
import { findInSql } from './sql.ts';
import { findInTerraform } from './terraform.ts';

type NameFinder = (text: string) => readonly NameOccurrence[];

const toInput = (text: string): RecogniserInput => ({ path: '', text, topicProperties: new Set() });
const languages: readonly (readonly [language: RegExp, find: NameFinder])[] = [
  [
    /^(?:bash|sh|shell|shell-session|sh-session|console|zsh|powershell|ps1|bat|cmd|makefile)$/i,
    (text) => findInShell(toInput(withoutPrompts(text))).names,
  ],
  [/^dockerfile$/i, (text) => findInDockerfile(toInput(text)).names],
  [/^ya?ml$/i, (text) => findInYaml(toInput(text)).names],
  [/^(?:json|jsonc|json5)$/i, (text) => findInJson(toInput(text)).names],
  [/^properties$/i, (text) => findInProperties(toInput(text)).names],
  [/^(?:ini|conf|hocon|logstash)$/i, (text) => findInSections(toInput(text)).names],
  [/^(?:toml|alloy|river)$/i, (text) => findInBlocks(toInput(text)).names],
  [/^xml$/i, (text) => findInXml(toInput(text)).names],
  [/^(?:env|dotenv)$/i, (text) => findInEnvironment(toInput(text)).names],
  [/^(?:k?sql)$/i, (text) => findInSql(toInput(text)).names],
  [/^(?:hcl|tf|terraform)$/i, (text) => findInTerraform(toInput(text)).names],
];

/**
 * Matches a fenced Markdown code block. The lookahead acts as an atomic group, so a long run of backticks
 * causes no backtracking.
 */
const fencedBlock =
  /^[ \t>]*(?=(`{3,}|~{3,}))\1[ \t]*\{?\.?([\w-]*)[^\n]*\n([\s\S]*?)(?:^[ \t>]*\1[ \t]*$|(?![\s\S]))/gm;
const asciiDocBlock = /^\[source,[ \t]*([\w-]+)[^\]\n]*\]\n(-{4,})\n([\s\S]*?)(?:\n\2[ \t]*$|(?![\s\S]))/gm;

/** The file extension for each language tag of a code block. */
const extensionsByLanguage: Readonly<Record<string, string>> = {
  java: 'java',
  kotlin: 'kt',
  kt: 'kt',
  scala: 'scala',
  js: 'js',
  javascript: 'js',
  ts: 'ts',
  typescript: 'ts',
  python: 'py',
  py: 'py',
  go: 'go',
  golang: 'go',
  csharp: 'cs',
  cs: 'cs',
  rust: 'rs',
  ruby: 'rb',
  php: 'php',
  c: 'c',
  cpp: 'cpp',
  elixir: 'ex',
  erlang: 'erl',
  groovy: 'groovy',
  fsharp: 'fs',
  clojure: 'clj',
};

export function findInDocumentation({ text }: RecogniserInput): RecogniserResult {
  const blocks = [...findCodeBlocks(text, fencedBlock, 2), ...findCodeBlocks(text, asciiDocBlock, 1)];
  const names = [...blocks.flatMap(findNamesInBlock), ...findNamesInInlineCode(text)];
  return {
    names: deduplicateNames(names).map((name) => ({ ...name, mention: true })),
    examples: blocks.flatMap(({ language, body, start }): readonly CodeExample[] => {
      const extension = extensionsByLanguage[language.toLowerCase()];
      return extension === undefined ? [] : [{ path: `example.${extension}`, text: body, start }];
    }),
  };
}

interface CodeBlock {
  readonly language: string;
  readonly body: string;
  readonly start: number;
}

function findCodeBlocks(text: string, pattern: RegExp, languageGroup: 1 | 2): readonly CodeBlock[] {
  return [...text.matchAll(pattern)].map((match) => {
    const body = match[3] ?? '';
    const headerOffset = languageGroup === 1 ? match[0].indexOf('\n') + 1 : 0;
    const start = match.index + match[0].indexOf('\n', headerOffset) + 1;
    return { language: match[languageGroup] ?? '', body, start };
  });
}

function findNamesInBlock({ language, body, start }: CodeBlock): readonly NameOccurrence[] {
  const [, find] = languages.find(([name]) => name.test(language)) ?? [];
  return (find?.(body) ?? []).map((name) => shiftOccurrence(name, start));
}

/** Finds the names in inline code such as `kcat -t orders`. */
function findNamesInInlineCode(text: string): readonly NameOccurrence[] {
  return [...text.matchAll(/(?<!`)`([^`\n]+)`(?!`)/g)].flatMap((match) =>
    mentionsKafkaTool(match[1] ?? '')
      ? findShellTopics(match[1] ?? '').map((name) => shiftOccurrence(name, match.index + 1))
      : [],
  );
}

function withoutPrompts(text: string): string {
  return text.replace(/^([ \t]*)[$>%][ \t]/gm, '$1  ');
}
