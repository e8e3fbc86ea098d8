/** Finds topics in the commands and variables of scripts, Dockerfiles and Makefiles. */
import type { RecogniserInput } from '../recogniserInput.ts';
import type { NameOccurrence, RecogniserResult } from '../recogniserResult.ts';
import { findApplicationTopics } from './applicationCommands.ts';
import { isAboutKafka } from './brokerKeywords.ts';
import { findNamesInEmbeddedFile } from './configuration.ts';
import { findInlineConnectorTopics } from './connectors.ts';
import { findAssignedTopics, findNamesInVariable, findSettingOptionTopics } from './environment.ts';
import { blankPrintedText, findHereDocuments } from './hereDocuments.ts';
import { findShellTopics } from './kafkaCommands.ts';
import { deduplicateNames, shiftOccurrence } from './names.ts';
import { ShellVariables, splitWord } from './shellWords.ts';
import { findSqlTopics } from './sql.ts';
import { asPosixScript } from './windowsScripts.ts';

export function findInShell({ path, text }: RecogniserInput): RecogniserResult {
  const commands = blankPrintedText(text);
  const isKafka = isAboutKafka(text);
  const names = [
    ...findShellTopics(asPosixScript(path, commands)),
    ...(isKafka ? findApplicationTopics(commands) : []),
    ...findAssignedTopics(text, isKafka),
    ...findInlineConnectorTopics(text),
    ...findSettingOptionTopics(text),
    ...(/\bCREATE\s/i.test(text) ? findSqlTopics(text) : []),
    ...findHereDocumentTopics(text),
  ];
  return { names: deduplicateNames(names) };
}

/** Reads `RUN` and `CMD` as commands, in both shell and JSON form, and `ENV` as variable assignments. */
export function findInDockerfile({ text }: RecogniserInput): RecogniserResult {
  const toSpaces = (part: string) => ' '.repeat(part.length);
  const commands = text
    .replace(
      /^[ \t]*(?:ONBUILD[ \t]+)?(?:RUN|CMD|ENTRYPOINT|HEALTHCHECK.*?[ \t]CMD|ENV|ARG|SHELL)\b/gim,
      toSpaces,
    )
    .replace(/^[ \t]*\[.*\][ \t]*$/gm, (line) => line.replace(/[[\],]/g, ' '));
  const isKafka = isAboutKafka(text);
  const legacyEnv = /^[ \t]*ENV[ \t]+([A-Z][A-Z0-9_]*)[ \t]+([^\s=]+)[ \t]*$/gm;
  const legacyEnvNames = [...text.matchAll(legacyEnv)].flatMap(
    ({ 0: matchedText, 1: key = '', 2: value = '', index }) =>
      findNamesInVariable(
        key,
        { value, start: index + matchedText.trimEnd().length - value.length },
        isKafka,
      ),
  );
  return {
    names: deduplicateNames([
      ...findShellTopics(commands),
      ...(isKafka ? findApplicationTopics(commands) : []),
      ...findAssignedTopics(text, isKafka),
      ...findSettingOptionTopics(commands),
      ...legacyEnvNames,
    ]),
  };
}

/**
 * Reads a Makefile. Make assigns with `:=` and `?=`, and writes `$(NAME)` for its own variables and `$$name`
 * for shell variables.
 */
export function findInMakefile({ text }: RecogniserInput): RecogniserResult {
  const variables = new ShellVariables();
  for (const { 0: matchedText, 1: name = '', 2: value = '', index } of text.matchAll(
    /^([A-Za-z_]\w*)[ \t]*[:?+]?=[ \t]*([^\n#]*)/gm,
  )) {
    variables.add(
      name,
      splitWord({ text: value, start: index + matchedText.length - value.length, isUnknown: false }),
    );
  }
  const script = text
    .replace(/\$\((\w+)\)/g, (_, name: string) => `\${${name}}`)
    .replace(/^\t[@-]?/gm, (start) => ' '.repeat(start.length));
  const applicationTopics = isAboutKafka(text) ? findApplicationTopics(script, variables) : [];
  return {
    names: deduplicateNames([
      ...findShellTopics(script, variables),
      ...applicationTopics,
      ...findAssignedTopics(text, false),
      ...findInlineConnectorTopics(text),
    ]),
  };
}

/**
 * Finds the topics in here-documents, such as files that the script writes, resources for kubectl and
 * connectors for curl.
 */
function findHereDocumentTopics(text: string): readonly NameOccurrence[] {
  return findHereDocuments(text).flatMap(({ value, start, opening }) => {
    const [, path = ''] = /(?:>|\btee(?:[ \t]+-a)?[ \t])[ \t]*["']?([^\s"'<>|;&]+)/.exec(opening) ?? [];
    return findNamesInEmbeddedFile(path, value).map((name) => shiftOccurrence(name, start));
  });
}
