/** What is asked about a secret, and what becomes of the answer. */
import assert from 'node:assert/strict';
import { mergeSecrets } from '../../../src/connection/savedCluster.ts';
import { chooseSecretPrompt, normalizeSecret, withSecret } from '../../../src/connection/secretPrompt.ts';

describe('the question for a secret', () => {
  it('wants a password where none is stored, also of a cluster that had no login so far', () => {
    assert.deepEqual(chooseSecretPrompt({}, 'password', false, true), {
      kind: 'text',
      value: '',
      mayBeEmpty: false,
    });
  });

  it('lets keep or change a stored password, but not give it up', () => {
    assert.deepEqual(chooseSecretPrompt({}, 'password', true, true), { kind: 'choice', mayForget: false });
  });

  it('lets give up a stored passphrase, and does not want one', () => {
    assert.deepEqual(chooseSecretPrompt({}, 'passphrase', true, false), { kind: 'choice', mayForget: true });
    assert.deepEqual(chooseSecretPrompt({}, 'passphrase', false, false), {
      kind: 'text',
      value: '',
      mayBeEmpty: true,
    });
  });

  it('shows again what was typed a moment ago', () => {
    const prompt = chooseSecretPrompt({ password: 'typed' }, 'password', true, true);
    assert.deepEqual(prompt, { kind: 'text', value: 'typed', mayBeEmpty: false });
  });

  it('asks again after a change of mind about giving it up', () => {
    assert.deepEqual(chooseSecretPrompt({ passphrase: null }, 'passphrase', true, false).kind, 'choice');
  });
});

describe('secrets that are stored', () => {
  it('stay unless they are typed anew', () => {
    assert.deepEqual(mergeSecrets({ password: 'a', token: 't' }, { password: 'b' }), {
      password: 'b',
      token: 't',
    });
  });

  it('go when they are given up', () => {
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
