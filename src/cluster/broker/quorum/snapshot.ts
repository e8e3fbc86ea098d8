/**
 * Encodes and decodes metadata snapshots in the format of Kafka's checkpoint files (KIP-630): a header
 * control batch, batches of metadata records, and a footer control batch. The records are not interpreted.
 */
import {
  controlRecordType,
  decodeControlKey,
  encodeControlKey,
} from '../../../formats/protocol/controlRecords.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { snapshotFooterRecord } from '../../../formats/protocol/messages/snapshotFooterRecord.ts';
import { snapshotHeaderRecord } from '../../../formats/protocol/messages/snapshotHeaderRecord.ts';
import {
  batchPositions,
  batchView,
  crcStart,
  isControl,
  RecordError,
  readCrc,
  readLeaderEpoch,
} from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords, encodeBatch, type NewRecord } from '../../../formats/protocol/records.ts';
import { decodeMessage, encodeMessage } from '../../../formats/protocol/schema.ts';
import type { OffsetAndEpoch } from './messages.ts';

/**
 * A snapshot and its ID. The ID consists of the offset after the last included record and the epoch of that
 * record. The same ID therefore refers to the same committed records on every node.
 */
export interface Snapshot extends OffsetAndEpoch {
  readonly bytes: Buffer;
}

export interface SnapshotContents {
  /** The append time of the last included record, in milliseconds. */
  readonly lastContainedLogTimestamp: number;
  /** The values of the metadata records, in replay order. */
  readonly records: readonly Buffer[];
}

/** The only version of header and footer. */
const writtenVersion = 0;
/** The batch size of Kafka's snapshot writer. */
const recordsPerBatch = 1024;

/**
 * Encodes a snapshot. Kafka writes the current time as the timestamps, but Eddy writes the time of the last
 * included record. Snapshots with the same ID are therefore identical on every node. The simulation tests
 * check this.
 */
export function encodeSnapshot(id: OffsetAndEpoch, contents: SnapshotContents): Snapshot {
  const { lastContainedLogTimestamp: timestamp, records } = contents;
  const batches: Buffer[] = [];
  let baseOffset = 0;
  const add = (batch: readonly NewRecord[], control: boolean): void => {
    batches.push(
      encodeBatch({
        records: batch,
        control,
        baseOffset,
        leaderEpoch: id.epoch,
      }),
    );
    baseOffset += batch.length;
  };
  const header = {
    version: writtenVersion,
    lastContainedLogTimestamp: timestamp,
  };
  const headerValue = Buffer.concat(encodeMessage(snapshotHeaderRecord, writtenVersion, header));
  add(
    [
      {
        key: encodeControlKey(controlRecordType.snapshotHeader),
        value: headerValue,
        timestamp,
      },
    ],
    true,
  );
  for (let first = 0; first < records.length; first += recordsPerBatch) {
    const values = records.slice(first, first + recordsPerBatch);
    add(
      values.map((value) => ({ key: null, value, timestamp })),
      false,
    );
  }
  const footer = { version: writtenVersion };
  const footerValue = Buffer.concat(encodeMessage(snapshotFooterRecord, writtenVersion, footer));
  add(
    [
      {
        key: encodeControlKey(controlRecordType.snapshotFooter),
        value: footerValue,
        timestamp,
      },
    ],
    true,
  );
  return { ...id, bytes: Buffer.concat(batches) };
}

/**
 * Decodes a snapshot and validates its checksums, header and footer.
 * @throws RecordError if the snapshot is corrupt or incomplete
 */
export function decodeSnapshot({ bytes, epoch }: Snapshot): SnapshotContents {
  const records: Buffer[] = [];
  let lastContainedLogTimestamp: number | undefined;
  let ended = false;
  let bytesRead = 0;
  for (const position of batchPositions(bytes)) {
    const batch = batchView(bytes, position);
    if (ended) throw RecordError.corrupt('Snapshot has data after its footer');
    checkBatch(batch, epoch);
    if (!isControl(batch, 0)) {
      if (lastContainedLogTimestamp === undefined) throw RecordError.corrupt('Snapshot has no header');
      records.push(...decodeValues(batch));
    } else if (lastContainedLogTimestamp === undefined) {
      lastContainedLogTimestamp = readHeader(batch);
    } else {
      ended = hasFooter(batch);
    }
    bytesRead += batch.length;
  }
  if (lastContainedLogTimestamp === undefined || !ended || bytesRead !== bytes.length) {
    throw RecordError.corrupt(`Snapshot of ${bytes.length} bytes is incomplete`);
  }
  return { lastContainedLogTimestamp, records };
}

/**
 * Returns the append time of the last included record. Reads only the header.
 * @throws RecordError if there is no header
 */
export function snapshotTimestamp({ bytes }: Snapshot): number {
  return readHeader(bytes);
}

function checkBatch(batch: Buffer, epoch: number): void {
  if (readCrc(batch, 0) !== crc32c(batch, crcStart))
    throw RecordError.corrupt('Snapshot has an invalid checksum');
  if (readLeaderEpoch(batch, 0) !== epoch) {
    throw RecordError.invalid(
      `Snapshot of epoch ${epoch} contains a batch of epoch ${readLeaderEpoch(batch, 0)}`,
    );
  }
}

function readHeader(batch: Buffer): number {
  for (const { key, value } of decodeRecords(batch)) {
    if (!isControl(batch, 0) || decodeControlKey(key) !== controlRecordType.snapshotHeader) break;
    if (value !== null) {
      return decodeMessage(snapshotHeaderRecord, writtenVersion, value).lastContainedLogTimestamp;
    }
  }
  throw RecordError.corrupt('Snapshot has no header');
}

/**
 * Checks a control batch for the footer. Other control records, such as the voters of KIP-853, are ignored.
 */
function hasFooter(batch: Buffer): boolean {
  return [...decodeRecords(batch)].some(
    ({ key }) => decodeControlKey(key) === controlRecordType.snapshotFooter,
  );
}

function decodeValues(batch: Buffer): Buffer[] {
  return [...decodeRecords(batch)].map(({ value }) => {
    if (value === null) throw RecordError.invalid('A metadata record must have a value');
    return value;
  });
}
