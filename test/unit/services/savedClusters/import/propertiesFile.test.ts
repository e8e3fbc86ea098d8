/** Tests that .properties files are parsed as in Java. */
import assert from 'node:assert/strict';
import { readProperties } from '../../../../../src/services/savedClusters/import/propertiesFile.ts';
import { toClientSettings } from './toClientSettings.ts';

const read = (text: string): unknown =>
  readProperties({ name: 'a.properties', text }).map((document) =>
    Object.fromEntries(toClientSettings(document)),
  );

describe('readProperties', () => {
  it('accepts "=", ":" and whitespace as separators', () => {
    assert.deepEqual(read('a=1\nb: 2\n  c 3\n d = 4 \ne\n=5\nf = \n'), [
      { a: '1', b: '2', c: '3', d: '4 ', e: '', '': '5', f: '' },
    ]);
  });

  it('skips comments but keeps "#" and "!" inside values', () => {
    assert.deepEqual(read('# a=1\n! b=2\n\nurl=https://x/?a=b#c!\n# goes on \\\nc=3'), [
      { url: 'https://x/?a=b#c!', c: '3' },
    ]);
  });

  it('continues a line after one backslash but not after two', () => {
    assert.deepEqual(read('a=one, \\\n    two\nb=C:\\\\\nc=x'), [{ a: 'one, two', b: 'C:\\', c: 'x' }]);
    assert.deepEqual(read('pem=-----BEGIN X-----\\n\\\r\n  AAA\\n\\\r\n  -----END X-----'), [
      { pem: '-----BEGIN X-----\nAAA\n-----END X-----' },
    ]);
  });

  it('unescapes keys and values', () => {
    assert.deepEqual(read('a\\ b\\=c=\\u00e9\\t\\q'), [{ 'a b=c': '\u00e9\tq' }]);
  });

  it('splits a multi-document Spring file', () => {
    assert.deepEqual(read('a=1\n#---\nb=2\n!---\nc=3'), [{ a: '1' }, { b: '2' }, { c: '3' }]);
  });
});
