import assert from 'node:assert/strict';
import { isCut, previewMessage } from '../../../../src/formats/messages/messagePreview.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('previewMessage', () => {
  function preview(json: string, maxLength: number) {
    const message = { ...record(0), value: Buffer.from(json) };
    return JSON.parse(JSON.stringify(previewMessage(message, maxLength)));
  }

  for (const [character, count, maxLength] of [
    ['a', 3_000, 300],
    ['a', 3_000, 2_000],
    ['가', 30_000, 20_000],
    ['a', 10_000_000, 2_000],
    ['"', 100_000, 2_000],
  ] as const)
    it(`keeps an object whose field has ${count} times ${character} within ${maxLength} characters`, () => {
      const json = `{"text":${JSON.stringify(character.repeat(count))},"id":9007199254740993}`;
      const { value, valueCutFromBytes } = preview(json, maxLength);
      assert.deepEqual([value.id, valueCutFromBytes], ['9007199254740993', Buffer.byteLength(json)]);
      assert.ok(isCut(value.text) && JSON.stringify(value).length <= maxLength);
    });

  it('does not cut an object that only its indentation makes long', () => {
    const { value, valueCutFromBytes } = preview(`{${' '.repeat(3_000)}"id":1}`, 2_000);
    assert.deepEqual([value, valueCutFromBytes], [{ id: 1 }, undefined]);
  });
});
