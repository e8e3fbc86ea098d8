/** Adds their histories to the messages of `--deliveries`, and reports once why something is unknown. */
import { monotonicNow } from '../../base/time/clock.ts';
import { toKafkaError } from '../../client/errors.ts';
import { listGapNotes, type RecordWithHistory } from '../../client/history/historyJson.ts';
import { HistoryReader, type HistoryService } from '../../client/history/historyReader.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ServiceNames } from '../../services/flow/serviceNames.ts';
import { nameHistory } from '../../views/dashboard/messages/deliveries/nameHistory.ts';
import type { ProjectNames } from '../common/projectNames.ts';

/** Without a pause, every batch of messages would wait for a timeout. */
const pauseAfterFailureMs = 5_000;
const maxNameAgeMs = 1_000;

export class HistoryLookup {
  readonly #reader: HistoryReader;
  readonly #report: (note: string) => void;
  readonly #notes = new Set<string>();
  readonly #project: ProjectNames | undefined;
  #names: ServiceNames | undefined;
  #namesExpireAt = 0;
  #retryAt: number | undefined;

  constructor(service: HistoryService, report: (note: string) => void, project?: ProjectNames) {
    this.#project = project;
    this.#reader = new HistoryReader(service);
    this.#report = report;
  }

  get hasFailed(): boolean {
    return this.#retryAt !== undefined;
  }

  /** Never rejects, so that the messages are still printed and `--follow` survives an outage. */
  async addHistories(records: readonly StoredRecord[]): Promise<readonly RecordWithHistory[]> {
    if (monotonicNow() >= (this.#retryAt ?? 0)) {
      try {
        const result = await this.#reader.addHistories(records);
        for (const note of listGapNotes(result)) this.#reportOnce(note);
        return await this.#addNames(result);
      } catch (error) {
        this.#retryAt = monotonicNow() + pauseAfterFailureMs;
        this.#reportOnce(`cannot read the deliveries of some messages: ${toKafkaError(error).message}`);
      }
    }
    return records.map((record) => ({ ...record, history: null }));
  }

  async #addNames(records: readonly RecordWithHistory[]): Promise<readonly RecordWithHistory[]> {
    if (this.#project !== undefined && monotonicNow() >= this.#namesExpireAt) {
      this.#names = await this.#project.readServices();
      this.#namesExpireAt = monotonicNow() + maxNameAgeMs;
    }
    const names = this.#names;
    if (names === undefined) return records;
    return records.map((record) =>
      record.history ? { ...record, history: nameHistory(record.topic, record.history, names) } : record,
    );
  }

  #reportOnce(note: string): void {
    if (!this.#notes.has(note)) this.#report(note);
    this.#notes.add(note);
  }
}
