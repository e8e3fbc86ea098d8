/**
 * Follows topics through the functions that a script defines: `create() { kafka-topics.sh --topic "$1"; }`.
 */
import { parseCommands, type ShellCommand, ShellVariables, type WordValues } from './shellWords.ts';

/**
 * A prefix that marks the values of `$1`, `$2` and so on while a function body is analysed. No real shell
 * word starts with this character.
 */
const parameterMarker = '\0';
const positionalParameters = ['1', '2', '3', '4', '5', '6', '7', '8', '9', '@', '*'];
const functionDefinition =
  /(?:^|\n)[ \t]*(?:function[ \t]+([\w-]+)[ \t]*(?:\(\))?|([\w-]+)[ \t]*\(\))\s*\{([\s\S]{0,4000}?)(?:\n\}|;[ \t]*\}[ \t]*(?=\n|$))/g;

/**
 * Returns the arguments that the script passes as topics to its own functions. `findTopicArguments` returns
 * the topic arguments of one command.
 */
export function findFunctionTopicArguments(
  text: string,
  commands: readonly ShellCommand[],
  variables: ShellVariables,
  findTopicArguments: (command: ShellCommand) => readonly WordValues[],
): readonly WordValues[] {
  const topicParameters = new Map<string, readonly string[]>();
  for (const [, keywordName, plainName, body = ''] of text.matchAll(functionDefinition)) {
    const functionVariables = new ShellVariables(variables);
    for (const name of positionalParameters)
      functionVariables.add(name, [{ text: parameterMarker + name, start: 0, isUnknown: false }]);
    const topics = parseCommands(body, functionVariables).flatMap((command) => [
      ...findTopicArguments(command),
      ...findPassedTopics(command, topicParameters),
    ]);
    const names = topics
      .flat()
      .flatMap((word) => (word.text.startsWith(parameterMarker) ? [word.text.slice(1)] : []));
    if (names.length > 0) topicParameters.set(keywordName ?? plainName ?? '', [...new Set(names)]);
  }
  return commands.flatMap((command) => findPassedTopics(command, topicParameters));
}

/** @param topicParameters the positional parameters that are topics, by function name */
function findPassedTopics(
  command: ShellCommand,
  topicParameters: ReadonlyMap<string, readonly string[]>,
): readonly WordValues[] {
  if (topicParameters.size === 0) return [];
  const functionIndex = command.findIndex(([word]) => topicParameters.has(word?.text ?? ''));
  const args = command.slice(functionIndex + 1);
  // A function definition is not a call.
  const isCall =
    functionIndex !== -1 &&
    command[functionIndex - 1]?.[0]?.text !== 'function' &&
    args[0]?.[0]?.text !== '{';
  const names = isCall ? (topicParameters.get(command[functionIndex]?.[0]?.text ?? '') ?? []) : [];
  return names.flatMap((name) => (/^\d$/.test(name) ? args.slice(Number(name) - 1, Number(name)) : args));
}

/** Parses the commands between `$(` and `)`. */
export function parseCommandSubstitutions(
  text: string,
  variables: ShellVariables,
  start: number,
): readonly ShellCommand[] {
  return [...text.matchAll(/\$\(([^()]*)\)/g)].flatMap(({ 1: body = '', index }) =>
    parseCommands(body, new ShellVariables(variables), start + index + 2),
  );
}
