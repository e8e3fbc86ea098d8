// Tests decoding of text in the encodings that editors, Windows and spreadsheets use.
import assert from 'node:assert/strict';
import iconv from 'iconv-lite';
import { decodeText, decodeValidText, getFallbackEncoding } from '../../../../src/base/text/decodeText.ts';

const korean = '# 주문 서비스, 똠방각하\ntopic=orders\n';
const western = '# Größe – déjà vu, 5 €\ntopic=orders\n';

function bytes(...parts: readonly (string | readonly number[])[]): Uint8Array {
  return Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from(part))),
  );
}

describe('decodeText', () => {
  for (const encoding of ['utf8', 'utf16le', 'utf16be', 'utf32le', 'utf32be']) {
    it(`decodes ${encoding} with a byte order mark, whatever the fallback`, () => {
      const encoded = iconv.encode(korean, encoding, { addBOM: true });
      assert.deepEqual(decodeText(encoded, 'euckr'), { text: korean, encoding, isFallback: false });
    });
  }

  it('searches UTF-16 without a byte order mark, but does not accept it as valid', () => {
    for (const encoding of ['utf16le', 'utf16be']) {
      assert.equal(decodeText(iconv.encode(korean, encoding))?.text, korean);
      assert.equal(decodeValidText(iconv.encode(korean, encoding)), undefined);
    }
  });

  it('skips the half line feed that `head` leaves at the end of UTF-16', () => {
    const cut = Buffer.from('\uFEFFfirst\nsecond\n', 'utf16le').subarray(0, -1);
    assert.equal(decodeText(cut)?.text, 'first\nsecond');
  });

  it("uses the encoding of the editor, and otherwise Java's rule for properties", () => {
    const expected = { text: western, encoding: 'windows1252', isFallback: true };
    const fallback = getFallbackEncoding('A.java', 'windows1252');
    assert.deepEqual(decodeText(iconv.encode(western, 'windows1252'), fallback), expected);
    assert.equal(getFallbackEncoding('a.properties', 'utf8bom'), 'iso88591');
    assert.equal(getFallbackEncoding('A.java', 'unknown'), 'utf8');
  });

  it('falls back to the encoding of the file format if the text is not Unicode', () => {
    const latin = Buffer.from('password=Gr\xfc\xdfe\x80', 'latin1');
    const expected = { text: 'password=Grüße\x80', encoding: 'iso88591', isFallback: true };
    assert.deepEqual(decodeText(latin, 'iso88591'), expected);
    const asJavaReads = iconv.encode(korean, 'cp949');
    assert.equal(decodeText(asJavaReads, 'iso88591')?.text, asJavaReads.toString('latin1'));
    assert.equal(decodeText(Buffer.from(korean), 'iso88591')?.encoding, 'utf8');
  });

  it('respects the byte offset of a subarray', () => {
    assert.equal(decodeText(bytes('xxtopic').subarray(2))?.text, 'topic');
  });

  it('accepts valid UTF-8 that contains a replacement character', () => {
    assert.deepEqual(decodeText(bytes('a\uFFFDb')), {
      text: 'a\uFFFDb',
      encoding: 'utf8',
      isFallback: false,
    });
  });

  it('does not take the second byte of a character for an escape, or the reverse', () => {
    for (const [encoding, text, expected] of [
      ['shiftjis', '"機能", "チ"', '"?@??", "??"'],
      ['big5', '"成功"', '"????"'],
      ['cp949', '"\\"주문\\""', '"\\"????\\""'],
      ['latin1', '"à \\"café\\""', '"? \\"caf?\\""'],
      ['latin1', '"\\"Menü\\""', '"\\"Men?\\""'],
      ['latin1', '`généré`', '`g?n?r?`'],
      ['latin1', '`ENVOYÉ`', '`ENVOY?`'],
      ['shiftjis', 'ﾃｽﾄ `バッチ`', '??? `?o?b??`'],
      ['windows1251', '`Заказ` отправлен', '`?????` ?????????'],
      ['shiftjis', '"user表"', '"user??"'],
    ] as const)
      assert.equal(decodeText(iconv.encode(text, encoding))?.text.replaceAll('\uFFFD', '?'), expected);
  });

  it('retains only the ASCII text of an unknown encoding, with one character per byte', () => {
    const encoded = iconv.encode('치킨 샾=orders', 'cp949');
    const text = `${'\uFFFD'.repeat(4)} \uFFFD\uFFFD=orders`;
    assert.deepEqual(decodeText(encoded), { text, encoding: 'utf8', isFallback: true });
    assert.equal(decodeValidText(encoded), undefined);
  });

  it('converts a single CR to LF', () => {
    assert.equal(decodeText(bytes('a\rb\r\nc\nd\r'))?.text, 'a\nb\r\nc\nd\n');
  });

  it('decodes empty input', () => {
    assert.deepEqual(decodeText(new Uint8Array()), { text: '', encoding: 'utf8', isFallback: false });
  });

  it('returns undefined for binary data such as images and key stores', () => {
    const picture = bytes([0x89], 'PNG\r\n', [0x1a, 0x0a, 0, 0, 0, 0x0d], 'IHDR', [0, 0, 1, 0]);
    assert.equal(decodeText(picture), undefined);
    assert.equal(decodeText(bytes(korean, [0])), undefined);
    assert.equal(decodeText(bytes([0])), undefined);
    assert.equal(decodeText(bytes([0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2, 0, 0, 0, 1])), undefined);
  });
});
