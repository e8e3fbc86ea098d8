/** Tests which fetch responses count as discarded. A discarded response is no evidence of a retry. */
import assert from 'node:assert/strict';
import type { ClientRequest } from '../../../../../src/cluster/broker/clusterObserver.ts';
import type { DeliveredRange } from '../../../../../src/cluster/diagnosis/events.ts';
import { type ActivitySink, readResponse } from '../../../../../src/cluster/server/monitor/readActivity.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { createBatch } from '../../broker/log/batches.ts';

describe('readResponse', () => {
  for (const [family, place, error, isDiscarded] of [
    ['kafkajs', 'partition', 'OFFSET_OUT_OF_RANGE', true],
    ['kafkajs', 'topic', 'OFFSET_OUT_OF_RANGE', true],
    ['kafkajs', 'partition', 'NONE', false],
    ['java', 'partition', 'OFFSET_OUT_OF_RANGE', false],
  ] as const)
    it(`reports whether ${family} discards messages if another ${place} has the error ${error}`, () => {
      const delivered: DeliveredRange[] = [];
      const sink: ActivitySink = {
        getTopicName: () => 'orders',
        now: () => 0,
        emit(activity) {
          if (activity.type === 'fetchCompleted') delivered.push(...activity.delivered);
        },
      };
      const partitions = [
        { partitionIndex: 0, errorCode: errorCodes.NONE, records: createBatch('order') },
        { partitionIndex: 1, errorCode: errorCodes[error] },
      ];
      const responses =
        place === 'topic' ? partitions.map((item) => ({ partitions: [item] })) : [{ partitions }];
      const request = { at: 0, api: fetchApi, version: 11, body: {} } as unknown as ClientRequest;
      const client = { connectionId: 1, clientId: 'app', family };
      readResponse(request, { responses }, client, sink);
      assert.deepEqual(delivered, [{ topic: 'orders', partition: 0, until: 1, isDiscarded }]);
    });
});
