/** Tests where the quick fixes write an example key or value. */
import assert from 'node:assert/strict';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { planExampleEdits } from '../../../../src/formats/kafkaFile/planExampleEdits.ts';
import { findSchemaUses } from '../../../../src/formats/kafkaFile/schemaUses.ts';

const schema = { example: () => '7', encode: () => assert.fail('an example without fields needs no check') };
const firstBlock = 'PRODUCER\ntopic: other\nhello\n###\n';

/** Applies the fix to a second block, in which `|` is the cursor. Returns undefined if none is offered. */
function applyFix(marked: string): string | undefined {
  const text = firstBlock + marked.replace('|', '');
  const file = parseKafkaFile(text);
  const block = file.blocks[1] ?? assert.fail('no block');
  const use = findSchemaUses(block.block)[0] ?? assert.fail('no schema');
  const [edit, ...others] = planExampleEdits(
    file,
    block,
    use,
    schema,
    firstBlock.length + marked.indexOf('|'),
  );
  assert.deepEqual(others, []);
  return edit && text.slice(firstBlock.length, edit.start) + edit.newText + text.slice(edit.end);
}

describe('planExampleEdits', () => {
  const valueBlock = 'PRODUCER\ntopic: a\nvalue-format: avro\n';
  const keyBlock = 'PRODUCER\ntopic: a\nkey-format: avro\n';

  it('replaces a value only if the cursor is in it', () => {
    assert.equal(applyFix(`${valueBlock}12|3\n`), `${valueBlock}7\n`);
    assert.equal(applyFix(`|${valueBlock}123\n`), undefined);
  });

  it('inserts a missing value before the end of its block', () => {
    assert.equal(applyFix(`|${valueBlock}\n###\n${firstBlock}`), `${valueBlock}7\n\n###\n${firstBlock}`);
  });

  it('does not replace a value that is written as a JSON string', () => {
    assert.equal(applyFix(`${valueBlock}-- @value: "1|2"\n`), undefined);
  });

  it('inserts a missing key below its format, and keeps the value', () => {
    assert.equal(applyFix(`|${keyBlock}hello\n`), `${keyBlock}key: 7\nhello\n`);
  });

  it('fills an empty key line, which would override a new one', () => {
    assert.equal(applyFix(`|${keyBlock}key:\nhello\n`), `${keyBlock}key: 7\nhello\n`);
  });

  it('offers nothing for a consumer', () => {
    assert.equal(applyFix('|CONSUMER\ntopic: a\nvalue-format: avro\n'), undefined);
  });
});
