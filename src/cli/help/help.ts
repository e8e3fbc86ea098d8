/** The text of `--help`: the list of commands, and the options and examples of each command. */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import {
  groupDefinition,
  groupsDefinition,
  schemaDefinition,
  topicDefinition,
  topicsDefinition,
} from '../definitions/adminDefinitions.ts';
import { brokerDefinition, tokenDefinition } from '../definitions/brokerDefinitions.ts';
import type { CommandDefinition } from '../definitions/commandDefinition.ts';
import { doctorDefinition, waitDefinition } from '../definitions/consumerDefinitions.ts';
import { faultDefinition, resetDefinition, statusDefinition } from '../definitions/controlDefinitions.ts';
import { execDefinition } from '../definitions/execDefinition.ts';
import {
  applyDefinition,
  initDefinition,
  lintDefinition,
  renameDefinition,
} from '../definitions/projectDefinitions.ts';
import { readDefinition, sampleDefinition, traceDefinition } from '../definitions/readDefinitions.ts';
import { publishDefinition, runDefinition } from '../definitions/sendDefinitions.ts';
import { completionDefinition, mcpDefinition, uiDefinition } from '../definitions/toolDefinitions.ts';
import { describeOptions, type OptionRow } from './describeOptions.ts';

const commands: Readonly<Record<string, CommandDefinition>> = {
  broker: brokerDefinition,
  ui: uiDefinition,
  topics: topicsDefinition,
  read: readDefinition,
  trace: traceDefinition,
  publish: publishDefinition,
  groups: groupsDefinition,
  sample: sampleDefinition,
  wait: waitDefinition,
  doctor: doctorDefinition,
  mcp: mcpDefinition,
  topic: topicDefinition,
  group: groupDefinition,
  schema: schemaDefinition,
  run: runDefinition,
  exec: execDefinition,
  reset: resetDefinition,
  fault: faultDefinition,
  status: statusDefinition,
  init: initDefinition,
  apply: applyDefinition,
  lint: lintDefinition,
  rename: renameDefinition,
  token: tokenDefinition,
  completion: completionDefinition,
};

const descriptionColumn = 28;
/** Matches as many words as fit between that column and column 112. A default stays with its label. */
const descriptionLine = /\S.{0,83}(?<!default:)(?= |$)/g;

export const commandNames = Object.keys(commands);
export const commandDefinitions = Object.entries(commands);

/** The names that other Kafka tools, or the standard input of `broker`, use for these commands. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ['consume', 'read'],
  ['produce', 'publish'],
  ['start', 'broker'],
  ['kill', 'fault'],
  ['heal', 'fault'],
  ['advance', 'fault'],
]);

/** Returns the help of a command, or the list of commands if there is no such command. */
export function helpText(name = ''): string {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) return overview();
  const examples = command.examples.map((example) => `  eddy ${name} ${example}\n`).join('');
  const heading = command.examples.length === 1 ? 'Example' : 'Examples';
  const options = describeOptions(command.options, formatRows);
  const paragraphs = [`Usage: eddy ${name} ${command.usage}`, command.description, ...options, command.notes];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n\n${heading}:\n${examples}`;
}

function formatRows(rows: readonly OptionRow[]): string {
  const lineBreak = `\n${' '.repeat(descriptionColumn)}`;
  const lines = rows.map(({ syntax, description }) => {
    const start = `  ${syntax} `.padEnd(descriptionColumn);
    const label = start.length > descriptionColumn ? start.trimEnd() + lineBreak : start;
    return label + description.match(descriptionLine)?.join(lineBreak);
  });
  return lines.join('\n');
}

/** Returns the command that the user probably meant by an unknown one. */
export function suggestCommand(input: string): string | undefined {
  return (
    synonyms.get(input) ??
    findSimilarName(input, commandNames)?.name ??
    commandNames.find((name) => input.startsWith(name.slice(0, 2)))
  );
}

function overview(): string {
  const rows = Object.entries(commands).map(([name, { summary }]) => `  ${name.padEnd(10)} ${summary}\n`);
  return `Usage: eddy COMMAND [options]
${rows.join('')}
Run "eddy COMMAND --help" for options and examples, or "eddy --version".
`;
}
