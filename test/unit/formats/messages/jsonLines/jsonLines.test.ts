/**
 * Tests that JsonLinesWriter, which has its own implementation, produces the same output as writeJsonLine.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { writeJsonLine } from '../../../../../src/formats/messages/jsonLines/jsonLine.ts';
import { JsonLinesWriter } from '../../../../../src/formats/messages/jsonLines/jsonLines.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { anyMessage } from '../randomMessages.ts';

const message = { partition: 0, offset: 0, timestamp: 0, key: null, headers: [] };

describe('JsonLinesWriter', () => {
  it('matches writeJsonLine for any messages', async () => {
    await fc.assert(
      fc.property(fc.array(anyMessage, { maxLength: 8 }), (messages) => {
        const lines = new JsonLinesWriter();
        for (const entry of messages) lines.add(entry);
        assert.equal(lines.take().toString(), messages.map((entry) => `${writeJsonLine(entry)}\n`).join(''));
      }),
      { numRuns: scaleRuns(2_000) },
    );
  });

  it('preserves special characters across the chunk boundary of a long value', () => {
    const lines = new JsonLinesWriter();
    const specialCharacters = '\x80\x9f\xa0\u2027\u2028\u2029\u202a주🎉"\\\x7f\x1b\t';
    for (let length = 16_380; length < 16_390; length++) {
      const value = Buffer.from(`${'a'.repeat(length)}${specialCharacters.repeat(3)}`);
      lines.add({ ...message, value });
      assert.equal(lines.take().toString(), `${writeJsonLine({ ...message, value })}\n`);
    }
  });

  it('uses base64 for a value whose only binary byte is at the end', () => {
    const lines = new JsonLinesWriter();
    const value = Buffer.concat([Buffer.alloc(1_000_000, 'a'), Buffer.from([0])]);
    lines.add({ ...message, value });
    lines.add({ ...message, value: Buffer.from('b') });
    const [first = '', second = ''] = lines.take().toString().split('\n');
    assert.deepEqual(Buffer.from(JSON.parse(first).value.base64, 'base64'), value);
    assert.equal(JSON.parse(second).value, 'b');
  });
});
