/** What people type and never see. */
import assert from 'node:assert/strict';
import {
  findEncodingOddity,
  findOddity,
  normalizeKeyword,
} from '../../../../src/connection/import/oddValues.ts';

describe('a word of a setting', () => {
  it('is what was meant, however it was typed', () => {
    for (const typed of ['PLAIN', ' plain\u00a0', '"PLAIN"', '“Plain”', 'ＰＬＡＩＮ', 'PLAIN.']) {
      assert.equal(normalizeKeyword(typed), 'PLAIN', typed);
    }
    assert.equal(normalizeKeyword('SCRAM-SHA-512'), 'SCRAM-SHA-512');
  });
});

describe('a user name or password', () => {
  it('is odd when it has what nobody sees in it', () => {
    const values = ['pass word', 'me ', '\tme', 'a\u00a0b', 'a\u200b', '"me"', '“me”', "it's", 'a"b"', ''];
    assert.deepEqual(values.map(findOddity), [
      undefined,
      'blank',
      'blank',
      'invisible',
      'invisible',
      'quotes',
      'quotes',
      undefined,
      undefined,
      undefined,
    ]);
  });

  it('is doubtful when its letters stand as they are in a file whose encoding is', () => {
    const name = 'client.properties';
    assert.equal(findEncodingOddity({ name, text: 'password=비밀' }, '비밀'), 'letters');
    assert.equal(findEncodingOddity({ name, text: 'password=비밀', isGuessed: true }, '비밀'), 'encoding');
    assert.equal(findEncodingOddity({ name, text: 'password=\\ube44\\ubc00' }, '비밀'), undefined);
    assert.equal(findEncodingOddity({ name: 'application.yml', text: 'password: 비밀' }, '비밀'), undefined);
    assert.equal(findEncodingOddity({ name, text: 'password=é', encoding: 'iso88591' }, 'é'), undefined);
    assert.equal(findEncodingOddity({ name, text: '# 비밀\npassword=secret' }, 'secret'), undefined);
  });
});
