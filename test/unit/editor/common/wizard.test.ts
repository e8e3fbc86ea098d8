/** Text prompts of a multi-step input. */
import assert from 'node:assert/strict';
import { resetUser, user } from '../fakeVscode.ts';

const { promptPassword, promptText } = await import('../../../../src/editor/common/wizard.ts');
const position = { title: 'Connect', step: 1, total: 1 };

describe('text steps', () => {
  afterEach(resetUser);

  it('trims ordinary text', async () => {
    user.types = ' orders ';
    assert.deepEqual(await promptText({ prompt: 'Name', value: '' }, position), {
      kind: 'next',
      value: 'orders',
    });
  });

  it('validates and returns a password exactly as it was entered', async () => {
    user.types = ' secret ';
    const validated = new Set<string>();
    const validate = (text: string) => void validated.add(text);
    const result = await promptPassword({ prompt: 'Password', value: '', validate }, position);
    assert.deepEqual(result, { kind: 'next', value: ' secret ' });
    assert.deepEqual([...validated], [' secret ']);
  });
});
