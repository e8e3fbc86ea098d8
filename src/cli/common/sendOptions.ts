/** Parses the options of `publish` and `run` that select the partitioner and the compression. */

import { UsageError } from '../../base/errors.ts';
import type { OptionValues } from '../../base/process/optionTable.ts';
import { compressionChoices } from '../../client/produce/send/batchCompression.ts';
import { partitionerChoices, type SendChoices } from '../../client/produce/send/sendSettings.ts';
import type { Remedy } from '../../formats/messages/remedy.ts';
import type { sendOptions } from '../definitions/sendDefinitions.ts';
import { appendFlags } from './commandLineOptions.ts';
import { printError } from './output.ts';

type SendArguments = OptionValues<typeof sendOptions>;

/** @throws {UsageError} */
export function parseSendChoices(values: SendArguments): SendChoices {
  const partitioner = parseChoice(values, 'partitioner', partitionerChoices);
  const compression = parseChoice(values, 'compression', compressionChoices);
  return { partitioner, compression };
}

export function printSendWarning(text: string, remedies?: readonly Remedy[]): void {
  printError(`warning: ${appendFlags(text, remedies)}`);
}

function parseChoice<Choice extends string>(
  values: SendArguments,
  option: keyof SendArguments,
  choices: readonly Choice[],
): Choice | undefined {
  const text = values[option];
  const choice = choices.find((candidate) => candidate === text);
  if (choice === text) return choice;
  throw new UsageError(`--${option} ${text}: expected one of ${choices.join(', ')}`);
}
