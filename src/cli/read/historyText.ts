/** Formats the history of a message for `--deliveries`. */

import { styleText } from 'node:util';
import { englishFormatter } from '../../base/formattingLocalizer.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { type RecordWithHistory, toHistoryJson } from '../../client/history/historyJson.ts';
import type { PartitionOffset } from '../../client/model.ts';
import type { DeadLetterLink } from '../../cluster/diagnosis/history/deadLetterLinks.ts';
import {
  describeDeadLetterLink,
  describeDelivery,
  describeDeliveryState,
  describeInference,
} from '../../cluster/diagnosis/history/describeDelivery.ts';
import {
  describeReaderDelivery,
  describeReaderName,
} from '../../cluster/diagnosis/history/describeReader.ts';
import type { GroupDelivery, MessageHistory } from '../../cluster/diagnosis/history/messageHistory.ts';
import { escapeUnsafeCharacters, writeJsonLine } from '../../formats/messages/jsonLines/jsonLine.ts';
import { findProgramName } from '../../services/flow/program.ts';
import type {
  NamedDelivery,
  NamedHistory,
} from '../../views/dashboard/messages/deliveries/deliveriesProtocol.ts';
import type { TerminalInfo } from '../common/output.ts';

interface HistoryLine {
  readonly text: string;
  readonly isExceptional?: boolean;
}

/** Like `writeJsonLine`, with the fields of the history at the end. */
export function writeJsonWithHistory(record: RecordWithHistory): string {
  const line = writeJsonLine(record);
  if (record.history === undefined) return line;
  const json = { ...toHistoryJson(record.history), publisherProgram: findPublisherProgram(record.history) };
  const fields = escapeUnsafeCharacters(JSON.stringify(json));
  return `${line.slice(0, -1)},${fields.slice(1)}`;
}

/** Returns the cells `publisher` and `deliveries`, or none if the history was not requested. */
export function listHistoryCells({ history }: RecordWithHistory): readonly string[] {
  if (history === undefined) return [];
  const lines = listLines(history, summarizeDelivery);
  return [history?.publisher ?? '-', lines.map(({ text }) => text).join('; ')].map(escapeUnprintable);
}

/** Returns the text after a message's value: further lines on a terminal, and otherwise further columns. */
export function formatHistorySuffix(record: RecordWithHistory, terminal: TerminalInfo | undefined): string {
  const { history } = record;
  if (history === undefined) return '';
  if (terminal === undefined) return `\t${listHistoryCells(record).join('\t')}`;
  const lines = listLines(history, explainDelivery);
  const publisher = describePublisher(history);
  if (publisher !== undefined) lines.unshift({ text: `published by ${publisher}` });
  return lines.map((line) => `\n${formatTerminalLine(line, terminal)}`).join('');
}

function findPublisherProgram(history: MessageHistory | null): string | undefined {
  return history?.publisherProcess && findProgramName(history.publisherProcess);
}

function describePublisher(history: NamedHistory | null): string | undefined {
  const program = history?.service ?? findPublisherProgram(history);
  const clientId = history?.publisher;
  if (program === undefined || program === clientId) return clientId;
  return clientId === undefined ? program : `${program} (client ID ${clientId})`;
}

function formatTerminalLine({ text, isExceptional }: HistoryLine, { isColoured }: TerminalInfo): string {
  const line = `  ${isExceptional ? '!' : ' '} ${escapeUnprintable(text)}`;
  if (!isColoured) return line;
  return styleText(isExceptional ? 'yellow' : 'dim', line, { validateStream: false });
}

function listLines(
  history: NamedHistory | null,
  describe: (delivery: GroupDelivery) => string,
): HistoryLine[] {
  if (history === null) return [{ text: 'deliveries unknown' }];
  const lines: HistoryLine[] = history.deliveries.map((delivery) => ({
    text: `${describeGroup(delivery)}: ${describe(delivery)}`,
    isExceptional: delivery.isExceptional,
  }));
  for (const reader of history.readers ?? []) {
    const program = reader.process && findProgramName(reader.process);
    const name = describeReaderName(reader.service ?? program ?? reader.clientId, englishFormatter);
    lines.push({ text: `${name}: ${describeReaderDelivery(reader, englishFormatter)}` });
  }
  if (lines.length === 0) lines.push({ text: 'no group is known to read it' });
  return [...listLinkLines(history), ...lines];
}

function describeGroup({ group, service }: NamedDelivery): string {
  return service === undefined ? group : `${group} (${service})`;
}

function listLinkLines(history: MessageHistory): readonly HistoryLine[] {
  const { deadLetters = [], original, possibleDeadLetter, possibleOriginalCount } = history;
  const lines = deadLetters.map((link): HistoryLine => {
    const place = `${describeDeadLetterLink(link, englishFormatter).toLowerCase()} in ${formatLink(link)}`;
    return { text: link.reason === undefined ? place : `${place}: ${link.reason}`, isExceptional: true };
  });
  if (possibleDeadLetter !== undefined)
    lines.push({
      text: `this or another message has a dead letter in ${formatLink(possibleDeadLetter)}`,
    });
  if (possibleOriginalCount !== undefined)
    lines.push({ text: `original not known: ${possibleOriginalCount} messages match` });
  if (original === undefined) return lines;
  const note = original.isDeleted ? ' (not in this cluster)' : '';
  return [{ text: `original in ${formatLink(original)}${note}` }, ...lines];
}

function formatLink(link: PartitionOffset & Pick<DeadLetterLink, 'inferredFrom'>): string {
  const { topic, partition, offset } = link;
  return `${topic}, partition ${partition}, offset ${offset}${describeInference(link, englishFormatter)}`;
}

function summarizeDelivery(delivery: GroupDelivery): string {
  const state = describeDeliveryState(delivery, englishFormatter);
  if (delivery.repeat !== undefined) return `${state} (${delivery.repeat.reason})`;
  return delivery.gap === undefined || delivery.state === 'unknown' ? state : `${state} (deliveries unknown)`;
}

/** Standard error explains a gap once, instead of below every message. */
function explainDelivery(delivery: GroupDelivery): string {
  if (delivery.gap !== undefined) return summarizeDelivery(delivery);
  const state = describeDeliveryState(delivery, englishFormatter);
  return [state, describeDelivery(delivery, englishFormatter)].filter(Boolean).join('. ');
}
