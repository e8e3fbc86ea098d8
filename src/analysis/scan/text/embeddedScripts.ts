/**
 * Finds topic names in configuration values that contain scripts or commands. The offsets of the names are
 * mapped back to the source file.
 */
import type { NameOccurrence } from '../recogniserResult.ts';
import { findApplicationTopics, findOptionTopics } from './applicationCommands.ts';
import { type ConfigNode, isProseKey } from './configTree.ts';
import { findInlineConnectorTopics } from './connectors.ts';
import { findAssignedTopics, findSettingOptionTopics } from './environment.ts';
import { findCommandTopics, findShellTopics, mentionsKafkaTool } from './kafkaCommands.ts';
import { shiftOccurrence } from './names.ts';
import { mapToSource } from './scalars.ts';
import { findSqlTopics } from './sql.ts';

const scriptKeys =
  /^(?:command|args|entrypoint|run|script|before_script|after_script|commands|shell|cmds?|commandLineArgs|test|exec|raw)$/i;

/**
 * Returns the names in all scripts below the node.
 * @param aboutKafka true if the file is about Kafka, so that the `--topic` option of any program takes a
 * Kafka topic
 */
export function findEmbeddedScriptTopics(
  node: ConfigNode,
  aboutKafka: boolean,
  key = '',
): readonly NameOccurrence[] {
  if (node.kind === 'map') {
    const nestedTopics = node.entries.flatMap(({ key: name, value }) =>
      // The keys below `scripts` in a package.json are the names of the scripts.
      findEmbeddedScriptTopics(value, aboutKafka, key === 'scripts' ? 'script' : name),
    );
    return [...nestedTopics, ...findEntrypointTopics(node)];
  }
  const isScript = scriptKeys.test(key);
  if (node.kind === 'text')
    return isProseKey(key) || key === 'name'
      ? []
      : mapToSource(node, findNamesInString(node.value, aboutKafka && isScript));
  const words = node.items.flatMap((item) =>
    item.kind === 'text' && item.offsetMappings === undefined ? [item] : [],
  );
  const isCommand = isScript && words.length === node.items.length;
  const command = words.map(({ value, start }) => [{ text: value, start, isUnknown: value.includes('$') }]);
  const commandTopics = isCommand && words.length > 1 ? findCommandTopics(command) : [];
  if (commandTopics.length > 0) return commandTopics;
  return [
    ...(isCommand && aboutKafka ? findOptionTopics(command) : []),
    ...node.items.flatMap((item) => findEmbeddedScriptTopics(item, aboutKafka, key)),
  ];
}

/**
 * Finds the names in commands, SQL, connectors and variable assignments such as
 * `KAFKA_TOPIC=orders node index.js`.
 */
function findNamesInString(text: string, isKafkaScript: boolean): readonly NameOccurrence[] {
  const optionTopics = text.includes('=') ? findSettingOptionTopics(text) : [];
  const sqlTopics = /\bCREATE\s/i.test(text) ? findSqlTopics(text) : [];
  const commandTopics = mentionsKafkaTool(text) ? findShellTopics(text) : [];
  // A text that starts with an option holds arguments for a container's entry point. Prepend a dummy program
  // name, so that it parses as a command.
  const program = text.startsWith('-') ? 'run ' : '';
  const applicationTopics = isKafkaScript
    ? findApplicationTopics(program + text, undefined, -program.length)
    : [];
  return [
    ...commandTopics,
    ...applicationTopics,
    ...findAssignedTopics(text, isKafkaScript),
    ...optionTopics,
    ...sqlTopics,
    ...findInlineConnectorTopics(text),
  ];
}

/** Handles a command that is split across two keys: `entrypoint: rpk` and `command: topic create orders`. */
function findEntrypointTopics(node: ConfigNode & { kind: 'map' }): readonly NameOccurrence[] {
  const findValue = (key: RegExp) => node.entries.find((entry) => key.test(entry.key))?.value;
  const entrypoint = findValue(/^entrypoint$/);
  const command = findValue(/^(?:command|args)$/);
  const program = entrypoint?.kind === 'list' ? entrypoint.items[0] : entrypoint;
  if (
    program?.kind !== 'text' ||
    command?.kind !== 'text' ||
    !mentionsKafkaTool(program.value) ||
    mentionsKafkaTool(command.value)
  )
    return [];
  const prefix = `${program.value} `;
  return mapToSource(
    command,
    findShellTopics(`${prefix}${command.value}`).map((name) => shiftOccurrence(name, -prefix.length)),
  );
}
