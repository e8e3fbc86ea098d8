/** The fields that the history of a message adds to the JSON of the command line and of MCP. */

import { englishLocalizer } from '../../base/localizer.ts';
import { describeHistoryGap } from '../../cluster/diagnosis/history/describeDelivery.ts';
import { explainStandaloneReader } from '../../cluster/diagnosis/history/describeReader.ts';
import type { MessageHistory } from '../../cluster/diagnosis/history/messageHistory.ts';
import type { ReaderDelivery } from '../../cluster/diagnosis/history/standaloneReader.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';

export interface RecordWithHistory extends StoredRecord {
  /** Undefined if it was not requested, and null if it could not be read. */
  readonly history?: MessageHistory | null | undefined;
}

/** Unknown values are null. */
export function toHistoryJson(history: MessageHistory | null): object {
  if (history === null) return { publisher: null, exceptional: null, deliveries: null };
  const { publisher = null, publisherProcess: _process, deliveries, readers, ...links } = history;
  const json = {
    publisher,
    exceptional: links.deadLetters !== undefined || deliveries.some(({ isExceptional }) => isExceptional),
    deliveries: deliveries.map((delivery) => ({
      group: delivery.group,
      state: delivery.state,
      count: delivery.count ?? null,
      exceptional: delivery.isExceptional,
      passedOver: delivery.wasPassedOver,
      receivedAt: delivery.receivedAt ?? null,
      committedAt: delivery.committedAt ?? null,
      repeat: delivery.repeat ?? null,
      gap: delivery.gap ?? null,
    })),
    ...links,
  };
  return readers === undefined ? json : { ...json, readers: readers.map(toReaderJson) };
}

function toReaderJson(reader: ReaderDelivery): object {
  return {
    clientId: reader.clientId,
    program: reader.process?.program ?? null,
    state: reader.state,
    receivedAt: reader.receivedAt ?? null,
    status: reader.status,
    position: reader.position,
    lastReceived: reader.lastReceived ?? null,
  };
}

/** Returns one sentence for each reason why some deliveries of the messages are unknown. */
export function listGapNotes(records: readonly RecordWithHistory[]): readonly string[] {
  const gaps = records.flatMap(({ history }) => history?.deliveries ?? []).flatMap(({ gap }) => gap ?? []);
  const notes = [...new Set(gaps)].map((gap) => describeHistoryGap(gap, englishLocalizer));
  if (records.some(({ history }) => history?.hasDeadLetterGap))
    notes.push('Not all dead letters were searched, so links to them can be missing.');
  if (records.some(({ history }) => history?.readers !== undefined))
    notes.push(explainStandaloneReader(englishLocalizer));
  return notes;
}
