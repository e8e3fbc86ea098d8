import assert from 'node:assert/strict';
import { resetUser, user } from '../fakeVscode.ts';

const { chooseKey } = await import('../../../../src/editor/kafkaFiles/chooseKey.ts');

describe('chooseKey', () => {
  afterEach(resetUser);

  it('prompts unless every value has the key field', async () => {
    user.types = 'typed';
    const choose = (...values: readonly string[]) => chooseKey('Publish', values, [{ field: 'id' }]);
    assert.deepEqual(await choose('{"id":1}', '{"id":2}'), { field: 'id' });
    assert.deepEqual(await choose('{"id":1}', '{}'), { text: 'typed' });
  });
});
