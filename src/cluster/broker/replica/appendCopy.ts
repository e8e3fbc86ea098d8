/** Implements the `duplicate` fault, which appends a produced batch a second time. */
import type { Fault } from '../../../formats/faults/fault.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import {
  batchView,
  crcStart,
  isTransactional,
  noProducerId,
  noSequence,
  readProducerEpoch,
  readProducerId,
  writeCrc,
  writeProducer,
} from '../../../formats/protocol/recordBatch.ts';
import type { Partition } from './partition.ts';

const noProducerEpoch = -1;

/**
 * Appends a copy of a batch that the leader has just appended, if the fault applies to the partition. The
 * copy has no sequence number, so the producer's sequence and its deduplication are not affected. The copy of
 * a transactional batch belongs to the same transaction, like a coordinator's write.
 * @returns the last offset of the copy, or undefined if there is none
 */
export function appendCopy(
  partition: Partition,
  records: Buffer | null,
  fault: Fault | undefined,
): number | undefined {
  if (fault?.effect.kind !== 'duplicate' || records === null) return undefined;
  if (fault.topic !== undefined && fault.topic !== partition.topic.name) return undefined;
  const copy = Buffer.from(batchView(records, 0));
  if (isTransactional(copy, 0))
    writeProducer(copy, 0, readProducerId(copy, 0), readProducerEpoch(copy, 0), noSequence);
  else writeProducer(copy, 0, noProducerId, noProducerEpoch, noSequence);
  writeCrc(copy, 0, crc32c(copy, crcStart));
  const result = partition.append(copy, 'coordinator');
  return result.error === errorCodes.NONE ? result.lastOffset : undefined;
}
