/** Compares the decoding in slices with the regular codec. */
import assert from 'node:assert/strict';
import { decodeMetadata } from '../../../../src/client/connection/decodeMetadata.ts';
import { Reader, zeroUuid } from '../../../../src/formats/protocol/bytes.ts';
import { metadataApi } from '../../../../src/formats/protocol/messages/metadata.ts';
import { decodeMessage, encodeMessage } from '../../../../src/formats/protocol/schema.ts';

describe('decodeMetadata', () => {
  for (const version of [4, 9, metadataApi.maxVersion]) {
    it(`lets the event loop run within a large response of v${version}`, async () => {
      const topics = Array.from({ length: 1_000 }, (_, index) => ({
        errorCode: 0,
        name: `${index}`.padEnd(240, 'x'),
        topicId: zeroUuid,
        partitions: [],
      }));
      const bytes = Buffer.concat(
        encodeMessage(metadataApi.response, version, { brokers: [], topics, errorCode: 0 }),
      );
      const reader = new Reader(bytes);
      const remainingAtNextTurn = new Promise<number>((resolve) =>
        setImmediate(() => resolve(reader.remaining)),
      );
      assert.deepEqual(
        await decodeMetadata(version, reader),
        decodeMessage(metadataApi.response, version, bytes),
      );
      assert.ok((await remainingAtNextTurn) > bytes.length / 2);
    });
  }
});
