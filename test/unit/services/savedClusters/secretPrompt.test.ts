/** Tests which prompt is shown for a secret and how the input is stored. */
import assert from 'node:assert/strict';
import { mergeSecrets } from '../../../../src/services/savedClusters/savedCluster.ts';
import {
  chooseSecretPrompt,
  normalizeSecret,
  withSecret,
} from '../../../../src/services/savedClusters/secretPrompt.ts';

describe('chooseSecretPrompt', () => {
  it('requires a password if none is stored', () => {
    assert.deepEqual(chooseSecretPrompt({}, 'password', false, true), {
      kind: 'text',
      value: '',
      mayBeEmpty: false,
    });
  });

  it('offers to keep or change a stored password, but not to remove it', () => {
    assert.deepEqual(chooseSecretPrompt({}, 'password', true, true), { kind: 'choice' });
  });

  it('offers to remove a stored passphrase and does not require one', () => {
    assert.deepEqual(chooseSecretPrompt({}, 'passphrase', true, false), { kind: 'choice' });
    assert.deepEqual(chooseSecretPrompt({}, 'passphrase', false, false), {
      kind: 'text',
      value: '',
      mayBeEmpty: true,
    });
  });

  it('prefills a value that was just entered', () => {
    const prompt = chooseSecretPrompt({ password: 'typed' }, 'password', true, true);
    assert.deepEqual(prompt, { kind: 'text', value: 'typed', mayBeEmpty: false });
  });

  it('offers the choice again after a secret was marked for removal', () => {
    assert.deepEqual(chooseSecretPrompt({ passphrase: null }, 'passphrase', true, false).kind, 'choice');
  });
});

describe('mergeSecrets', () => {
  it('keeps stored secrets unless a new value is entered', () => {
    assert.deepEqual(mergeSecrets({ password: 'a', token: 't' }, { password: 'b' }), {
      password: 'b',
      token: 't',
    });
  });

  it('drops removed secrets', () => {
    assert.deepEqual(mergeSecrets({ password: 'a', passphrase: 'q' }, { passphrase: null }), {
      password: 'a',
    });
    assert.deepEqual(mergeSecrets({ passphrase: 'q' }, withSecret({}, 'passphrase', '')), {});
  });
});

describe('normalizeSecret', () => {
  it('keeps the spaces around a password', () => {
    for (const field of ['password', 'registry.password', 'passphrase', 'clientSecret'] as const)
      assert.equal(normalizeSecret(field, ' a b '), ' a b ', field);
  });

  it('trims a pasted token or key', () => {
    for (const field of ['token', 'accessKeyId', 'secretAccessKey', 'sessionToken'] as const)
      assert.equal(normalizeSecret(field, ' ab '), 'ab', field);
  });
});
