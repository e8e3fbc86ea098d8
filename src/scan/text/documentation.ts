/**
 * Markdown and the like: names in fenced blocks and in commands between backticks, as hints. Prose names
 * nothing.
 */
import type { CodeExample, NameOccurrence, RecogniserInput, RecogniserResult } from '../recogniser.ts';
import {
  findInBlocks,
  findInEnvironment,
  findInJson,
  findInProperties,
  findInSections,
  findInXml,
  findInYaml,
} from './configuration.ts';
import { mentionsTool, shellNames } from './kafkaCommands.ts';
import { distinct, moved } from './names.ts';
import { findInDockerfile, findInShell } from './shell.ts';
import { findInSql } from './sql.ts';
import { findInTerraform } from './terraform.ts';

type Find = (text: string) => readonly NameOccurrence[];

const source = (text: string): RecogniserInput => ({ path: '', text, topicProperties: new Set() });
const languages: readonly (readonly [language: RegExp, find: Find])[] = [
  [
    /^(?:bash|sh|shell|shell-session|sh-session|console|zsh|powershell|ps1|bat|cmd|makefile)$/i,
    (text) => findInShell(source(withoutPrompts(text))).names,
  ],
  [/^dockerfile$/i, (text) => findInDockerfile(source(text)).names],
  [/^ya?ml$/i, (text) => findInYaml(source(text)).names],
  [/^(?:json|jsonc|json5)$/i, (text) => findInJson(source(text)).names],
  [/^properties$/i, (text) => findInProperties(source(text)).names],
  [/^(?:ini|conf|hocon|logstash)$/i, (text) => findInSections(source(text)).names],
  [/^(?:toml|alloy|river)$/i, (text) => findInBlocks(source(text)).names],
  [/^xml$/i, (text) => findInXml(source(text)).names],
  [/^(?:env|dotenv)$/i, (text) => findInEnvironment(source(text)).names],
  [/^(?:k?sql)$/i, (text) => findInSql(source(text)).names],
  [/^(?:hcl|tf|terraform)$/i, (text) => findInTerraform(source(text)).names],
];

/** The lookahead takes all marks or none: a long row of them is not tried at each of its lengths. */
const fence =
  /^[ \t>]*(?=(`{3,}|~{3,}))\1[ \t]*\{?\.?([\w-]*)[^\n]*\n([\s\S]*?)(?:^[ \t>]*\1[ \t]*$|(?![\s\S]))/gm;
const sourceBlock = /^\[source,[ \t]*([\w-]+)[^\]\n]*\]\n(-{4,})\n([\s\S]*?)(?:\n\2[ \t]*$|(?![\s\S]))/gm;

/** Programs, by the names that their languages go by. */
const programs: Readonly<Record<string, string>> = {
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
  const blocks = [...blocksIn(text, fence, 2), ...blocksIn(text, sourceBlock, 1)];
  const found = [...blocks.flatMap(namesIn), ...inline(text)];
  return {
    names: distinct(found).map((name) => ({ ...name, mention: true })),
    examples: blocks.flatMap(({ language, body, start }): readonly CodeExample[] => {
      const extension = programs[language.toLowerCase()];
      return extension === undefined ? [] : [{ path: `example.${extension}`, text: body, start }];
    }),
  };
}

interface Block {
  readonly language: string;
  readonly body: string;
  readonly start: number;
}

function blocksIn(text: string, pattern: RegExp, language: 1 | 2): readonly Block[] {
  return [...text.matchAll(pattern)].map((match) => {
    const body = match[3] ?? '';
    const firstLine = language === 1 ? match[0].indexOf('\n') + 1 : 0;
    const start = match.index + match[0].indexOf('\n', firstLine) + 1;
    return { language: match[language] ?? '', body, start };
  });
}

function namesIn({ language, body, start }: Block): readonly NameOccurrence[] {
  const [, find] = languages.find(([name]) => name.test(language)) ?? [];
  return (find?.(body) ?? []).map((name) => moved(name, start));
}

/** `kcat -t orders` in a sentence. */
function inline(text: string): readonly NameOccurrence[] {
  return [...text.matchAll(/(?<!`)`([^`\n]+)`(?!`)/g)].flatMap((match) =>
    mentionsTool(match[1] ?? '')
      ? shellNames(match[1] ?? '').map((name) => moved(name, match.index + 1))
      : [],
  );
}

function withoutPrompts(text: string): string {
  return text.replace(/^([ \t]*)[$>%][ \t]/gm, '$1  ');
}
