// Tests decoding of text in the encodings that editors, Windows and spreadsheets use.
import assert from 'node:assert/strict';
import iconv from 'iconv-lite';
import { decodePieces, decodeText } from '../../../src/base/decodeText.ts';

const korean = '# 주문 서비스, 똠방각하\ntopic=orders\n';
const western = '# Größe – déjà vu, 5 €\ntopic=orders\n';

function bytes(...parts: readonly (string | readonly number[])[]): Uint8Array {
  return Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part))),
  );
}

describe('decodeText', () => {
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
    it(`decodes text ${description}`, () => {
      assert.deepEqual(decodeText(encoded), { text: korean, encoding, isGuessed });
    });
  }

  it('skips the half line feed that `head` leaves at the end of UTF-16', () => {
    const cut = Buffer.from('\uFEFFfirst\nsecond\n', 'utf16le').subarray(0, -1);
    assert.equal(decodeText(cut)?.text, 'first\nsecond');
    assert.deepEqual([...decodePieces([cut], 'utf16le')], ['first\nsecond']);
  });

  it('decodes dashes and the euro sign in Windows-1252', () => {
    const expected = { text: western, encoding: 'windows1252', isGuessed: true };
    assert.deepEqual(decodeText(iconv.encode(western, 'windows1252')), expected);
  });

  it('falls back to the encoding of the file format if the text is not Unicode', () => {
    const latin = Buffer.from('password=Gr\xfc\xdfe\x80', 'latin1');
    const expected = { text: 'password=Grüße\x80', encoding: 'iso88591', isGuessed: false };
    assert.deepEqual(decodeText(latin, 'iso88591'), expected);
    const asJavaReads = iconv.encode(korean, 'cp949');
    assert.equal(decodeText(asJavaReads, 'iso88591')?.text, asJavaReads.toString('latin1'));
    assert.equal(decodeText(Buffer.from(korean), 'iso88591')?.encoding, 'utf8');
  });

  it('respects the byte offset of a subarray', () => {
    assert.equal(decodeText(bytes('xxtopic').subarray(2))?.text, 'topic');
  });

  it('accepts valid UTF-8 that contains a replacement character', () => {
    assert.deepEqual(decodeText(bytes('a\uFFFDb')), { text: 'a\uFFFDb', encoding: 'utf8', isGuessed: false });
  });

  it('decodes UTF-8 with a damaged character as UTF-8, and marks the encoding as guessed', () => {
    const expected = { text: `${korean}\uFFFD`, encoding: 'utf8', isGuessed: true };
    assert.deepEqual(decodeText(bytes(korean, [0xec])), expected);
  });

  it('converts a single CR to LF', () => {
    assert.equal(decodeText(bytes('a\rb\r\nc\nd\r'))?.text, 'a\nb\r\nc\nd\n');
  });

  it('decodes empty input', () => {
    assert.deepEqual(decodeText(new Uint8Array()), { text: '', encoding: 'utf8', isGuessed: false });
  });

  it('returns undefined for binary data such as images and key stores', () => {
    const picture = bytes([0x89], 'PNG\r\n', [0x1a, 0x0a, 0, 0, 0, 0x0d], 'IHDR', [0, 0, 1, 0]);
    assert.equal(decodeText(picture), undefined);
    assert.equal(decodeText(bytes(korean, [0])), undefined);
    assert.equal(decodeText(bytes([0])), undefined);
    assert.equal(decodeText(bytes([0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2, 0, 0, 0, 1])), undefined);
  });
});
