/**
 * The `read` command: prints the messages of topics, oldest first, up to their current ends. With `--follow`,
 * it also prints new messages.
 */

import type { ClusterService } from '../../client/clusterService.ts';
import { explainRemoval } from '../../client/consume/findRemoval.ts';
import { describeBlocked, planRead, withUncommitted } from '../../client/consume/readPlan.ts';
import type { RecordWithHistory } from '../../client/history/historyJson.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { MessageSelection } from '../../client/search/messageSelection.ts';
import {
  csvHeader,
  decodedCsvHeader,
  toCsvCell,
  writeCsvRow,
  writeDecodedCsvRow,
} from '../../formats/messages/csv/csvRow.ts';
import { getUncommittedStatus, toJsonString } from '../../formats/messages/jsonLines/jsonLine.ts';
import { JsonLinesWriter } from '../../formats/messages/jsonLines/jsonLines.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { withCluster } from '../common/clusterCommand.ts';
import { commandLineOptions } from '../common/commandLineOptions.ts';
import { limitYoungGeneration } from '../common/limitYoungGeneration.ts';
import { openTerminalNames } from '../common/openTerminalNames.ts';
import { getTerminal, printError, writeStdout, writeStyled } from '../common/output.ts';
import { printListNote } from '../common/printListNote.ts';
import { formatScanProgress } from '../common/terminalProgress.ts';
import { createDecoding } from './decoding.ts';
import { ExpressionHint } from './expressionHint.ts';
import { followRanges } from './followRanges.ts';
import { HistoryLookup } from './historyLookup.ts';
import { listHistoryCells, writeJsonWithHistory } from './historyText.ts';
import { createTextFormatter } from './messageText.ts';
import { parseReadArguments, type ReadArguments } from './readArguments.ts';
import { type ReadPipeline, runPipeline, scanMessages } from './scanMessages.ts';

/** A history can have a thousand groups. */
const historiesPerWrite = 250;

export async function readCommand(args: readonly string[]): Promise<number> {
  const query = parseReadArguments(args, Date.now());
  limitYoungGeneration();
  const cluster = { ...query.cluster, usesSchemas: !query.raw };
  return await withCluster(cluster, (service, registry) => read(service, registry, query));
}

async function read(
  cluster: ClusterService,
  registry: RegistryService | undefined,
  query: ReadArguments,
): Promise<number> {
  const service = query.uncommitted ? withUncommitted(cluster) : cluster;
  const plan = await planRead(service, query);
  const { ranges, leaderless, skippedTopics } = plan;
  for (const positionHint of plan.hints) printError(positionHint);
  const removalNote = await explainRemoval(cluster, plan.bounds);
  if (removalNote !== undefined) printError(removalNote);
  if (skippedTopics.length > 0)
    printError(`internal topics and changelogs are read only by name: ${skippedTopics.join(', ')}`);
  const topics = [...new Set(ranges.map(({ topic }) => topic))];
  const decoding = await createDecoding(query, topics, registry);
  const selection = new MessageSelection(query);
  const printsDecoded = decoding?.isPrinted ?? false;
  const formatRecords = createFormatter(query, topics, printsDecoded);
  if (query.format === 'csv') await writeStdout(formatCsvHeader(query, printsDecoded));
  const write = query.format === 'text' ? writeStyled : writeStdout;
  const names = query.deliveries ? await openTerminalNames(cluster, query.format) : undefined;
  const lookup = new HistoryLookup(cluster, printError, names);
  const printHistories = async (records: readonly StoredRecord[]): Promise<void> => {
    for (let start = 0; start < records.length; start += historiesPerWrite)
      await write(formatRecords(await lookup.addHistories(records.slice(start, start + historiesPerWrite))));
  };
  const hint = new ExpressionHint(query.search);
  const prefilter = selection.createPrefilter((topic) => decoding?.getDecoder(topic));
  // The first batch of a topic shows whether a text search has only examined binary values.
  const unsampledTopics = new Set(query.search ? topics : []);
  const isSample = (topic: string): boolean => unsampledTopics.delete(topic) || hint.requestBatch();
  const pipeline: ReadPipeline = {
    prefilter: prefilter && ((topic, batch) => (isSample(topic) ? undefined : prefilter(topic, batch))),
    select: async (records) => {
      const decoded = (await decoding?.decode(records)) ?? records;
      hint.sample(decoded);
      const selected = selection.select(decoded);
      return decoding === undefined ? selected : selected.map(decoding.toOutput);
    },
    onMatches: (records) => (query.deliveries ? printHistories(records) : write(formatRecords(records))),
    isFull: () => selection.isFull,
  };
  const result = await scanMessages(service, plan, query, pipeline);
  if (selection.hasNoMatch && !query.follow && process.stderr.isTTY)
    printError(`no match; searched ${formatScanProgress(result)}, partitions: ${ranges.length}`);
  const hintText = hint.describe();
  if (selection.hasNoMatch && hintText !== undefined) printError(hintText);
  printListNote('topics', plan.completeness, selection.hasNoMatch);
  if (result.hasDeleted) printError('some messages were removed from the topic before they could be read');
  for (const warning of selection.takeFieldWarnings(commandLineOptions)) printError(warning);
  const blockedNote = selection.isFull ? undefined : describeBlocked(plan);
  if (blockedNote !== undefined) printError(`${blockedNote} To read them now, add --uncommitted.`);
  selection.follow();
  if (query.follow && query.deliveries)
    printError('deliveries are printed once, so a new message is rarely committed yet');
  if (query.follow && !selection.isFull)
    await followRanges(service, query, plan, {
      onRecords: (records) => runPipeline(pipeline, records),
      onInterrupted: decoding?.forgetSchemas,
    });
  for (const warning of [
    ...selection.takeFieldWarnings(commandLineOptions),
    ...selection.filterWarnings(commandLineOptions),
  ])
    printError(warning);
  for (const { topic, partition } of leaderless)
    printError(
      `${query.isMultiTopic ? `${topic}: ` : ''}partition ${partition} has no leader, and was not read`,
    );
  const isIncomplete = leaderless.length > 0 || lookup.hasFailed || selection.hasRegistryFailure;
  return isIncomplete ? 3 : 0;
}

/** The optional columns are last, because `publish` recognises the CSV by the start of its header. */
function formatCsvHeader({ isMultiTopic, deliveries, uncommitted }: ReadArguments, decodes: boolean): string {
  const columns = [decodes ? decodedCsvHeader : csvHeader];
  if (isMultiTopic) columns.push('topic');
  if (deliveries) columns.push('publisher', 'deliveries');
  if (uncommitted) columns.push('transaction');
  // As in an export, the byte order mark makes Excel read the file as UTF-8.
  return `\uFEFF${columns.join(',')}\r\n`;
}

function formatHistoryJson(record: RecordWithHistory, isMultiTopic: boolean): string {
  const topicField = isMultiTopic ? `"topic":${toJsonString(record.topic)},` : '';
  return `{${topicField}${writeJsonWithHistory(record).slice(1)}\n`;
}

type RecordsFormatter = (records: readonly RecordWithHistory[]) => string | Uint8Array;

function createFormatter(
  { format, isMultiTopic, deliveries, uncommitted }: ReadArguments,
  topics: readonly string[],
  decodes: boolean,
): RecordsFormatter {
  switch (format) {
    case 'text': {
      const terminal = getTerminal();
      const width = terminal === undefined ? 0 : topics.reduce((max, { length }) => Math.max(max, length), 0);
      return createTextFormatter(terminal, ({ topic }) => (isMultiTopic ? [topic.padEnd(width)] : []));
    }
    case 'csv': {
      const formatRow = decodes ? writeDecodedCsvRow : writeCsvRow;
      const formatLine = (record: RecordWithHistory): string => {
        const cells = [formatRow(record)];
        if (isMultiTopic) cells.push(toCsvCell(record.topic));
        if (deliveries) cells.push(...listHistoryCells(record).map(toCsvCell));
        if (uncommitted) cells.push(getUncommittedStatus(record) ?? '');
        return `${cells.join(',')}\r\n`;
      };
      return (records) => records.map(formatLine).join('');
    }
    case 'json': {
      if (deliveries)
        return (records) => records.map((record) => formatHistoryJson(record, isMultiTopic)).join('');
      const lines = new JsonLinesWriter();
      return (records) => {
        for (const record of records) {
          if (isMultiTopic) lines.addWithTopic(record);
          else lines.add(record);
        }
        return lines.take();
      };
    }
  }
}
