/** Scripts, Dockerfiles and Makefiles: the commands in them, and the variables that they set for others. */
import type { NameOccurrence, RecogniserInput, RecogniserResult } from '../recogniser.ts';
import { applicationNames } from './applicationCommands.ts';
import { isAboutKafka } from './brokers.ts';
import { namesInFile } from './configuration.ts';
import { inlineConnectorNames } from './connectors.ts';
import { assignedNames, optionNames, variableNames } from './environment.ts';
import { hereDocuments, withoutPrinted } from './hereDocuments.ts';
import { shellNames } from './kafkaCommands.ts';
import { distinct, moved } from './names.ts';
import { pieces, Variables } from './shellWords.ts';
import { sqlNames } from './sql.ts';
import { asPosixScript } from './windowsScripts.ts';

export function findInShell({ path, text }: RecogniserInput): RecogniserResult {
  const commands = withoutPrinted(text);
  const isKafka = isAboutKafka(text);
  const names = [
    ...shellNames(asPosixScript(path, commands)),
    ...(isKafka ? applicationNames(commands) : []),
    ...assignedNames(text, isKafka),
    ...inlineConnectorNames(text),
    ...optionNames(text),
    ...(/\bCREATE\s/i.test(text) ? sqlNames(text) : []),
    ...documents(text),
  ];
  return { names: distinct(names) };
}

/** `RUN` and `CMD` are commands, the JSON form of one with brackets and commas; `ENV` sets variables. */
export function findInDockerfile({ text }: RecogniserInput): RecogniserResult {
  const blanks = (part: string) => ' '.repeat(part.length);
  const commands = text
    .replace(
      /^[ \t]*(?:ONBUILD[ \t]+)?(?:RUN|CMD|ENTRYPOINT|HEALTHCHECK.*?[ \t]CMD|ENV|ARG|SHELL)\b/gim,
      blanks,
    )
    .replace(/^[ \t]*\[.*\][ \t]*$/gm, (line) => line.replace(/[[\],]/g, ' '));
  const isKafka = isAboutKafka(text);
  const old = /^[ \t]*ENV[ \t]+([A-Z][A-Z0-9_]*)[ \t]+([^\s=]+)[ \t]*$/gm;
  const separate = [...text.matchAll(old)].flatMap(({ 0: whole, 1: key = '', 2: value = '', index }) =>
    variableNames(key, { value, start: index + whole.trimEnd().length - value.length }, isKafka),
  );
  return {
    names: distinct([
      ...shellNames(commands),
      ...(isKafka ? applicationNames(commands) : []),
      ...assignedNames(text, isKafka),
      ...optionNames(commands),
      ...separate,
    ]),
  };
}

/** Make sets variables with `:=` and `?=`, and writes `$(NAME)`, and `$$name` for the shell's. */
export function findInMakefile({ text }: RecogniserInput): RecogniserResult {
  const variables = new Variables();
  for (const { 0: whole, 1: name = '', 2: value = '', index } of text.matchAll(
    /^([A-Za-z_]\w*)[ \t]*[:?+]?=[ \t]*([^\n#]*)/gm,
  )) {
    variables.add(
      name,
      pieces({ text: value, start: index + whole.length - value.length, isUnknown: false }),
    );
  }
  const script = text
    .replace(/\$\((\w+)\)/g, (_, name: string) => `\${${name}}`)
    .replace(/^\t[@-]?/gm, (start) => ' '.repeat(start.length));
  const applications = isAboutKafka(text) ? applicationNames(script, variables) : [];
  return {
    names: distinct([
      ...shellNames(script, variables),
      ...applications,
      ...assignedNames(text, false),
      ...inlineConnectorNames(text),
    ]),
  };
}

/** Here-documents: files that the script writes, resources for kubectl, connectors for curl. */
function documents(text: string): readonly NameOccurrence[] {
  return hereDocuments(text).flatMap(({ value, start, opening }) => {
    const [, path = ''] = /(?:>|\btee(?:[ \t]+-a)?[ \t])[ \t]*["']?([^\s"'<>|;&]+)/.exec(opening) ?? [];
    return namesInFile(path, value).map((name) => moved(name, start));
  });
}
