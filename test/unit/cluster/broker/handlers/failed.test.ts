/** Tests that every API can report a request-level error in every version. */
import assert from 'node:assert/strict';
import { allHandlers } from '../../../../../src/cluster/broker/handlers/table.ts';
import { Reader } from '../../../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { decodeResponseHeader, encodeResponseFrame } from '../../../../../src/formats/protocol/frames.ts';
import { decodeResponse, encodeResponse } from '../../../../apiCodecs.ts';
import { request, requestFor } from './anyRequest.ts';

const code = errorCodes.NOT_LEADER_OR_FOLLOWER;
/**
 * Earlier versions have no error field. Kafka's clients treat a response without directories as a rejection.
 */
const firstVersionWithError: Readonly<Record<string, number>> = { DescribeLogDirs: 3 };

/** Kafka also sends no message with the errors of these APIs. Eddy's own API has no use for one. */
const apisWithoutMessage = [
  'ConsumerGroupDescribe',
  'ConsumerGroupHeartbeat',
  'CreatePartitions',
  'DeleteGroups',
  'DescribeGroups',
  'EddyControl',
  'Produce',
  'ShareGroupHeartbeat',
  'StreamsGroupDescribe',
  'StreamsGroupHeartbeat',
];

describe('request-level error', () => {
  for (const { api, failed } of allHandlers.values()) {
    it(`is reported by ${api.name} in every version`, () => {
      for (let version = api.minVersion; version <= api.maxVersion; version++) {
        const response = failed(requestFor(api.name) as never, code, version);
        assert.ok(response !== undefined);
        const frame = Buffer.concat(encodeResponseFrame(api, version, 1, response)).subarray(4);
        const reader = new Reader(frame);
        decodeResponseHeader(reader, api, version);
        const decoded = JSON.stringify(api.response.read(version, reader), (_, value) =>
          typeof value === 'bigint' ? Number(value) : value,
        );
        const hasError = new RegExp(`"(errorCode|partitionErrorCode)":${code}\\b`).test(decoded);
        assert.equal(
          hasError,
          version >= (firstVersionWithError[api.name] ?? 0),
          `version ${version}: ${decoded}`,
        );
      }
    });
  }

  it('has a message wherever Kafka sends one', () => {
    const withoutMessage = [...allHandlers.values()].filter(({ api, failed }) => {
      const response = failed(requestFor(api.name) as never, code, api.maxVersion) ?? {};
      const bytes = Buffer.concat(encodeResponse(api, api.maxVersion, response));
      const decoded = JSON.stringify(decodeResponse(api, api.maxVersion, bytes));
      return new RegExp(`"errorCode":${code},[^{}]*"errorMessage":(null|"")`).test(decoded);
    });
    assert.deepEqual(withoutMessage.map(({ api }) => api.name).sort(), apisWithoutMessage);
  });

  it('has no response for Produce with acks=0', () => {
    const produceHandler = allHandlers.get(0);
    assert.ok(produceHandler !== undefined);
    assert.equal(produceHandler.failed({ ...request, acks: 0 } as never, code, 3), undefined);
  });

  it('is reported at the top level for an incremental Fetch without partitions', () => {
    const response = allHandlers.get(1)?.failed({ topics: [] } as never, code, 12);
    assert.deepEqual(response, { errorCode: code, responses: [] });
  });
});
