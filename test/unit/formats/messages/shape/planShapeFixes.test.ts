/** Tests how several fixes of one message are combined. */
import assert from 'node:assert/strict';
import { parseKafkaFile } from '../../../../../src/formats/kafkaFile/parse.ts';
import { emptyFormat } from '../../../../../src/formats/kafkaFile/producerText.ts';
import type { ShapeFix } from '../../../../../src/formats/messages/shape/compareShape.ts';
import { planShapeFixes } from '../../../../../src/formats/messages/shape/planShapeFixes.ts';

const toWarning = (apply: ShapeFix['apply']) => ({ fix: { template: '', values: [], apply } });
const append = (suffix: string) => toWarning((text) => ({ ...text, value: text.value + suffix }));

function plan(...warnings: Parameters<typeof planShapeFixes>[1]) {
  const block = parseKafkaFile('PRODUCER\ntopic: a\nhello').blocks[0]?.block;
  assert.ok(block?.kind === 'producer');
  const { fixes, allEdits } = planShapeFixes(block, warnings);
  return {
    single: fixes.flatMap(({ edits }) => edits.map(({ newText }) => newText)),
    all: allEdits.map(({ newText }) => newText),
  };
}

describe('planShapeFixes', () => {
  it('combines two fixes of the value into one edit', () => {
    assert.deepEqual(plan(append('1'), append('2')), { single: ['hello1', 'hello2'], all: ['hello12'] });
  });

  it('omits a fix that a block cannot express, and retains the others', () => {
    const emptyKey = toWarning((text) => ({ ...text, keyFormat: emptyFormat }));
    assert.deepEqual(plan(emptyKey, append('1')), { single: ['hello1'], all: ['hello1'] });
  });
});
