/**
 * `read`: the messages of a topic, the oldest first, up to where the topic ends now; with `--follow` those
 * that come, too.
 */
import type { ClusterService } from '../client/clusterService.ts';
import type { RegistryService } from '../client/schemas/registryService.ts';
import { csvHead, decodedCsvHead, writeCsvRow, writeDecodedCsvRow } from '../messages/csvRow.ts';
import { JsonLines } from '../messages/jsonLines.ts';
import type { StoredRecord } from '../messages/message.ts';
import { withCluster } from './clusterCommand.ts';
import { decodingFor } from './decoding.ts';
import { followRanges } from './following.ts';
import { messageText } from './messageText.ts';
import { readInOrder } from './orderedReading.ts';
import { complain, screen, write } from './output.ts';
import { parseReadArguments, type ReadArguments } from './readArguments.ts';
import { rangesOf } from './readPlan.ts';
import { Selection } from './selection.ts';

export async function readCommand(args: readonly string[]): Promise<number> {
  const query = parseReadArguments(args, Date.now());
  return await withCluster(query.cluster, (service, registry) => read(service, registry, query));
}

async function read(
  service: ClusterService,
  registry: RegistryService | undefined,
  query: ReadArguments,
): Promise<number> {
  const decoding = await decodingFor(query, registry);
  const { ranges, leaderless } = await rangesOf(service, query);
  const selection = new Selection(query);
  const textOf = textIn(query.format, decoding !== undefined);
  // The same as an export: with the mark, Excel reads every language.
  if (query.format === 'csv') await write(`\uFEFF${decoding === undefined ? csvHead : decodedCsvHead}\r\n`);
  const take = async (records: readonly StoredRecord[]): Promise<boolean> => {
    await write(textOf(selection.of((await decoding?.decode(records)) ?? records)));
    return !selection.isFull;
  };
  const isWhole = await readInOrder(service, ranges, take);
  if (!isWhole) complain('some messages were removed from the topic before they could be read');
  selection.follow();
  if (query.follow && !selection.isFull) await followRanges(service, ranges, take, decoding?.forgetSchemas);
  for (const sentence of selection.unjudged()) complain(sentence);
  for (const partition of leaderless) complain(`partition ${partition} has no leader, and was not read`);
  return leaderless.length === 0 ? 0 : 3;
}

type TextOf = (records: readonly StoredRecord[]) => string | Uint8Array;

function textIn(format: ReadArguments['format'], decodes: boolean): TextOf {
  switch (format) {
    case 'text':
      return messageText(screen());
    case 'csv': {
      const rowOf = decodes ? writeDecodedCsvRow : writeCsvRow;
      return (records) => records.map((record) => `${rowOf(record)}\r\n`).join('');
    }
    case 'json': {
      const lines = new JsonLines();
      return (records) => {
        for (const record of records) lines.add(record);
        return lines.take();
      };
    }
  }
}
