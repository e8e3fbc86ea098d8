/**
 * What a text of a configuration may hold: a script, or a file of its own. Offsets are brought back to the
 * source.
 */
import type { NameOccurrence } from '../recogniser.ts';
import { applicationNames, optionValues } from './applicationCommands.ts';
import { type ConfigNode, isProse } from './configTree.ts';
import { inlineConnectorNames } from './connectors.ts';
import { assignedNames, optionNames } from './environment.ts';
import { commandNames, mentionsTool, shellNames } from './kafkaCommands.ts';
import { moved } from './names.ts';
import { sqlNames } from './sql.ts';
import { inSource } from './writtenText.ts';

const scriptKeys =
  /^(?:command|args|entrypoint|run|script|before_script|after_script|commands|shell|cmds?|commandLineArgs|test|exec|raw)$/i;

/**
 * Returns the names in scripts anywhere below the node.
 * @param aboutKafka the file is about Kafka, so an option `--topic` of any program takes a Kafka topic
 */
export function scriptNames(node: ConfigNode, aboutKafka: boolean, key = ''): readonly NameOccurrence[] {
  if (node.kind === 'map') {
    const shared = node.entries.flatMap(({ key: name, value }) =>
      // The keys below `scripts` in a package.json are the names of the scripts.
      scriptNames(value, aboutKafka, key === 'scripts' ? 'script' : name),
    );
    return [...shared, ...splitCommand(node)];
  }
  const isScript = scriptKeys.test(key);
  if (node.kind === 'text')
    return isProse(key) || key === 'name'
      ? []
      : inSource(node, textNames(node.value, aboutKafka && isScript));
  const words = node.items.flatMap((item) =>
    item.kind === 'text' && item.lines === undefined ? [item] : [],
  );
  const isCommand = isScript && words.length === node.items.length;
  const command = words.map(({ value, start }) => [{ text: value, start, isUnknown: value.includes('$') }]);
  const asWords = isCommand && words.length > 1 ? commandNames(command) : [];
  if (asWords.length > 0) return asWords;
  return [
    ...(isCommand && aboutKafka ? optionValues(command) : []),
    ...node.items.flatMap((item) => scriptNames(item, aboutKafka, key)),
  ];
}

/** Commands, and variables set for one: `KAFKA_TOPIC=orders node index.js`. */
function textNames(text: string, isKafkaScript: boolean): readonly NameOccurrence[] {
  const options = text.includes('=') ? optionNames(text) : [];
  const statements = /\bCREATE\s/i.test(text) ? sqlNames(text) : [];
  const commands = mentionsTool(text) ? shellNames(text) : [];
  // The arguments of an image's entry point have no program before them.
  const program = text.startsWith('-') ? 'run ' : '';
  const applications = isKafkaScript ? applicationNames(program + text, undefined, -program.length) : [];
  return [
    ...commands,
    ...applications,
    ...assignedNames(text, isKafkaScript),
    ...options,
    ...statements,
    ...inlineConnectorNames(text),
  ];
}

/** `entrypoint: rpk` beside `command: topic create orders`. */
function splitCommand(node: ConfigNode & { kind: 'map' }): readonly NameOccurrence[] {
  const textAt = (key: RegExp) => node.entries.find((entry) => key.test(entry.key))?.value;
  const entrypoint = textAt(/^entrypoint$/);
  const command = textAt(/^(?:command|args)$/);
  const program = entrypoint?.kind === 'list' ? entrypoint.items[0] : entrypoint;
  if (
    program?.kind !== 'text' ||
    command?.kind !== 'text' ||
    !mentionsTool(program.value) ||
    mentionsTool(command.value)
  )
    return [];
  const prefix = `${program.value} `;
  return inSource(
    command,
    shellNames(`${prefix}${command.value}`).map((name) => moved(name, -prefix.length)),
  );
}
