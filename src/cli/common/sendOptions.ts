/** Parses the options of `publish` and `run` that select the partitioner and the compression. */

import type { OptionValues } from '../../base/process/optionTable.ts';
import type { SendChoices } from '../../client/produce/send/sendSettings.ts';
import type { Remedy } from '../../formats/messages/remedy.ts';
import { sendOptions } from '../definitions/sendDefinitions.ts';
import { appendFlags } from './commandLineOptions.ts';
import { parseChoice } from './formats.ts';
import { printError } from './output.ts';

/** @throws {UsageError} */
export function parseSendChoices(values: OptionValues<typeof sendOptions>): SendChoices {
  const { partitioner = 'auto', compression = 'none' } = values;
  return {
    partitioner: parseChoice('--partitioner', partitioner, sendOptions.partitioner),
    compression: parseChoice('--compression', compression, sendOptions.compression),
  };
}

export function printSendWarning(text: string, remedies?: readonly Remedy[]): void {
  printError(`warning: ${appendFlags(text, remedies)}`);
}
