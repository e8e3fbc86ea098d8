/** Tests the handling of invisible and look-alike characters in settings. */
import assert from 'node:assert/strict';
import {
  findEncodingOddity,
  findOddity,
  normalizeKeyword,
} from '../../../../../src/services/savedClusters/import/oddValues.ts';

describe('normalizeKeyword', () => {
  it('normalizes case, spaces, quotes and full-width letters', () => {
    for (const typed of ['PLAIN', ' plain\u00a0', '"PLAIN"', '“Plain”', 'ＰＬＡＩＮ', 'PLAIN.']) {
      assert.equal(normalizeKeyword(typed), 'PLAIN', typed);
    }
    assert.equal(normalizeKeyword('SCRAM-SHA-512'), 'SCRAM-SHA-512');
  });
});

describe('suspicious credentials', () => {
  it('detects surrounding spaces, invisible characters and quotes', () => {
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

  it('detects unescaped non-ASCII characters in a file with an ambiguous encoding', () => {
    const name = 'client.properties';
    assert.equal(findEncodingOddity({ name, text: 'password=비밀' }, '비밀'), 'letters');
    assert.equal(
      findEncodingOddity({ name, text: 'password=비밀', isFallback: true, encoding: 'utf8' }, '비밀'),
      'encoding',
    );
    assert.equal(findEncodingOddity({ name, text: 'password=\\ube44\\ubc00' }, '비밀'), undefined);
    assert.equal(findEncodingOddity({ name: 'application.yml', text: 'password: 비밀' }, '비밀'), undefined);
    assert.equal(findEncodingOddity({ name, text: 'password=é', encoding: 'iso88591' }, 'é'), undefined);
    assert.equal(findEncodingOddity({ name, text: '# 비밀\npassword=secret' }, 'secret'), undefined);
  });
});
