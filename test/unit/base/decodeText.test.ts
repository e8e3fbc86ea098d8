// Texts as editors, Windows and spreadsheets save them.
import assert from 'node:assert/strict';
import iconv from 'iconv-lite';
import { decodeText } from '../../../src/base/decodeText.ts';

const korean = '# 주문 서비스, 똠방각하\ntopic=orders\n';
const western = '# Größe – déjà vu, 5 €\ntopic=orders\n';

function bytes(...parts: readonly (string | readonly number[])[]): Uint8Array {
  return Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part))),
  );
}

describe('A text', () => {
  for (const [description, encoded, encoding, isGuessed] of [
    ['in UTF-8', Buffer.from(korean), 'utf8', false],
    ['in UTF-8 with a BOM', bytes([0xef, 0xbb, 0xbf], korean), 'utf8', false],
    [
      'in UTF-16 LE ("Unicode" in Notepad)',
      iconv.encode(korean, 'utf16le', { addBOM: true }),
      'utf16le',
      false,
    ],
    ['in UTF-16 BE', iconv.encode(korean, 'utf16be', { addBOM: true }), 'utf16be', false],
    ['in UTF-16 without a BOM', iconv.encode(korean, 'utf16le'), 'utf16le', false],
    ['in UTF-16 BE without a BOM', iconv.encode(korean, 'utf16be'), 'utf16be', false],
    ['in EUC-KR with the Windows extensions (CP949)', iconv.encode(korean, 'cp949'), 'euckr', true],
  ] as const) {
    it(`${description} is the same`, () => {
      assert.deepEqual(decodeText(encoded), { text: korean, encoding, isGuessed });
    });
  }

  it('in Windows-1252 has its dashes and its euro', () => {
    const expected = { text: western, encoding: 'windows1252', isGuessed: true };
    assert.deepEqual(decodeText(iconv.encode(western, 'windows1252')), expected);
  });

  it('is in the encoding that its format has, where it is no Unicode', () => {
    const latin = Buffer.from('password=Gr\xfc\xdfe\x80', 'latin1');
    const expected = { text: 'password=Grüße\x80', encoding: 'iso88591', isGuessed: false };
    assert.deepEqual(decodeText(latin, 'iso88591'), expected);
    const asJavaReads = iconv.encode(korean, 'cp949');
    assert.equal(decodeText(asJavaReads, 'iso88591')?.text, asJavaReads.toString('latin1'));
    assert.equal(decodeText(Buffer.from(korean), 'iso88591')?.encoding, 'utf8');
  });

  it('in a byte array that begins within a larger one is read from there', () => {
    assert.equal(decodeText(bytes('xxtopic').subarray(2))?.text, 'topic');
  });

  it('may hold a replacement character of its own', () => {
    assert.deepEqual(decodeText(bytes('a\uFFFDb')), { text: 'a\uFFFDb', encoding: 'utf8', isGuessed: false });
  });

  it('in UTF-8 with a damaged letter stays one, and says so', () => {
    const expected = { text: `${korean}\uFFFD`, encoding: 'utf8', isGuessed: true };
    assert.deepEqual(decodeText(bytes(korean, [0xec])), expected);
  });

  it('has lines, whatever ends them', () => {
    assert.equal(decodeText(bytes('a\rb\r\nc\nd\r'))?.text, 'a\nb\r\nc\nd\n');
  });

  it('may be empty', () => {
    assert.deepEqual(decodeText(new Uint8Array()), { text: '', encoding: 'utf8', isGuessed: false });
  });

  it('is not what a picture or a key store holds', () => {
    const picture = bytes([0x89], 'PNG\r\n', [0x1a, 0x0a, 0, 0, 0, 0x0d], 'IHDR', [0, 0, 1, 0]);
    assert.equal(decodeText(picture), undefined);
    assert.equal(decodeText(bytes(korean, [0])), undefined);
    assert.equal(decodeText(bytes([0])), undefined);
    assert.equal(decodeText(bytes([0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2, 0, 0, 0, 1])), undefined);
  });
});
