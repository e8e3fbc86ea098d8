/**
 * The `read` command: prints the messages of a topic, oldest first, up to its current end. With `--follow`,
 * it also prints new messages.
 */
import type { ClusterService } from '../client/clusterService.ts';
import type { RegistryService } from '../client/schemas/registryService.ts';
import { csvHeader, decodedCsvHeader, writeCsvRow, writeDecodedCsvRow } from '../messages/csvRow.ts';
import { JsonLinesWriter } from '../messages/jsonLines.ts';
import type { StoredRecord } from '../messages/message.ts';
import { withCluster } from './clusterCommand.ts';
import { createDecoding } from './decoding.ts';
import { followRanges } from './followRanges.ts';
import { MessageSelection } from './messageSelection.ts';
import { createTextFormatter } from './messageText.ts';
import { getTerminal, printError, writeStdout } from './output.ts';
import { parseReadArguments, type ReadArguments } from './readArguments.ts';
import { readInOrder } from './readInOrder.ts';
import { planRead } from './readPlan.ts';

export async function readCommand(args: readonly string[]): Promise<number> {
  const query = parseReadArguments(args, Date.now());
  return await withCluster(query.cluster, (service, registry) => read(service, registry, query));
}

async function read(
  service: ClusterService,
  registry: RegistryService | undefined,
  query: ReadArguments,
): Promise<number> {
  const decoding = await createDecoding(query, registry);
  const { ranges, leaderless } = await planRead(service, query);
  const selection = new MessageSelection(query);
  const formatRecords = createFormatter(query.format, decoding !== undefined);
  // As in an export, the byte order mark makes Excel read the file as UTF-8.
  if (query.format === 'csv')
    await writeStdout(`\uFEFF${decoding === undefined ? csvHeader : decodedCsvHeader}\r\n`);
  const print = async (records: readonly StoredRecord[]): Promise<boolean> => {
    await writeStdout(formatRecords(selection.select((await decoding?.decode(records)) ?? records)));
    return !selection.isFull;
  };
  const isComplete = await readInOrder(service, ranges, print);
  if (!isComplete) printError('some messages were removed from the topic before they could be read');
  for (const warning of selection.takeFieldWarnings()) printError(warning);
  selection.follow();
  if (query.follow && !selection.isFull) await followRanges(service, ranges, print, decoding?.forgetSchemas);
  for (const warning of [...selection.takeFieldWarnings(), ...selection.filterWarnings()])
    printError(warning);
  for (const partition of leaderless) printError(`partition ${partition} has no leader, and was not read`);
  return leaderless.length === 0 ? 0 : 3;
}

type RecordsFormatter = (records: readonly StoredRecord[]) => string | Uint8Array;

function createFormatter(format: ReadArguments['format'], decodes: boolean): RecordsFormatter {
  switch (format) {
    case 'text':
      return createTextFormatter(getTerminal());
    case 'csv': {
      const formatRow = decodes ? writeDecodedCsvRow : writeCsvRow;
      return (records) => records.map((record) => `${formatRow(record)}\r\n`).join('');
    }
    case 'json': {
      const lines = new JsonLinesWriter();
      return (records) => {
        for (const record of records) lines.add(record);
        return lines.take();
      };
    }
  }
}
