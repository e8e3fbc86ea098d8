/**
 * The dead letters of the list: sends them back, and remembers which ones for as long as the panel is open.
 */
import type { StoredRecord } from '../../messages/message.ts';
import type { RecordList } from '../../messages/recordList.ts';
import type { PanelFrame } from '../viewSession.ts';
import type { RecordsState } from './recordsProtocol.ts';
import type { RecordPlace } from './recordsRequests.ts';
import { hasWholeTopic } from './recordsSummary.ts';
import { type SendBackDialogs, sendBack } from './sendBack.ts';

export interface DeadLetterDependencies {
  readonly sendBackDialogs: SendBackDialogs;
}

export class DeadLetters {
  readonly #frame: PanelFrame;
  readonly #dialogs: SendBackDialogs;
  /** Places by topic. */
  readonly #sent = new Map<string, Set<string>>();

  constructor(frame: PanelFrame, { sendBackDialogs }: DeadLetterDependencies) {
    this.#frame = frame;
    this.#dialogs = sendBackDialogs;
  }

  /** @param place null = all that are shown */
  async sendBack(place: RecordPlace | null, list: RecordList, state: RecordsState): Promise<void> {
    const record = place && list.find(place.partition, place.offset);
    if (record === undefined) return this.#frame.post({ type: 'recordsResult', result: { kind: 'gone' } });
    const service = this.#frame.connection?.service;
    const records = record === null ? list.shown : [record];
    if (service === undefined || records.length === 0) return;
    const places = this.#placesIn(state.query.topic);
    const letters = {
      records,
      isPart: record === null && !hasWholeTopic(state),
      wasSent: (one: StoredRecord) => places.has(nameOf(one)),
      onSent: (sent: readonly StoredRecord[]) => {
        for (const one of sent) places.add(nameOf(one));
      },
    };
    await sendBack(letters, service, this.#dialogs);
    this.#frame.touched();
  }

  /** Tells of a message of this topic whether it was sent back. */
  sentFrom(topic: string): (place: RecordPlace) => boolean {
    const places = this.#placesIn(topic);
    return (place) => places.has(nameOf(place));
  }

  /** A topic that is created anew has other messages. */
  #placesIn(topic: string): Set<string> {
    const { cluster } = this.#frame;
    const id = cluster?.topics.find(({ name }) => name === topic)?.id;
    const identity = `${cluster?.clusterId} ${id} ${topic}`;
    const places = this.#sent.get(identity) ?? new Set();
    this.#sent.set(identity, places);
    return places;
  }
}

function nameOf({ partition, offset }: RecordPlace): string {
  return `${partition} ${offset}`;
}
