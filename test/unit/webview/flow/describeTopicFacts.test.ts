/** Tests the cells of the Topics table. */
import assert from 'node:assert/strict';
import type { TopicFacts } from '../../../../src/services/flow/flowGraph.ts';
import { describeTopicFacts } from '../../../../webview/flow/describeTopicFacts.ts';
import { NumberFormatter } from '../../../../webview/format/format.ts';

function listTexts(facts: Partial<TopicFacts>, messageCount?: number): readonly string[] {
  const topic = { messageCount, facts: { partitionCount: 3, ...facts } };
  return describeTopicFacts(topic, new NumberFormatter('en')).map(({ text }) => text);
}

describe('describeTopicFacts', () => {
  it('distinguishes unknown, denied and estimated values', () => {
    assert.deepEqual(listTexts({}), ['3', '–', '–', '–']);
    assert.deepEqual(listTexts({ sizeBytes: 'denied', retention: 'denied' }, 0), [
      '3',
      '0',
      'denied',
      'denied',
    ]);
    assert.deepEqual(listTexts({ isApproximate: true, sizeBytes: 2 ** 31 }, 9), ['3', '~9', '2 GiB', '–']);
  });

  for (const [ms, bytes, cleanupPolicy, text] of [
    [604_800_000, -1, 'delete', '7 days'],
    [604_800_000, 1_024, 'compact', 'compacted'],
    [5_000, 1_024, 'compact,delete', 'compacted, 5.0 s, 1 KiB per partition'],
    [2 ** 63, -1, 'delete', 'unlimited'],
  ] as const) {
    it(`shows the retention "${text}"`, () => {
      assert.equal(listTexts({ retention: { ms, bytes, cleanupPolicy } })[3], text);
    });
  }
});
