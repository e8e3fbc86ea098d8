/** Tests the choice of an encoding for a message file that is not UTF-8. */
import assert from 'node:assert/strict';
import iconv from 'iconv-lite';
import { findEncoding } from '../../../../../src/base/textEncoding.ts';
import { readInput } from './readInput.ts';

function toTable(cells: readonly string[], encoding: string): Buffer {
  return iconv.encode(`key,value\r\n${cells.map((cell, row) => `${row},${cell}\r\n`).join('')}`, encoding);
}

async function read(...args: Parameters<typeof readInput>) {
  const { messages, error } = await readInput(...args);
  return { values: messages.map(({ value }) => String(value)), error };
}

describe('a message file in a legacy encoding', () => {
  const tables = [
    ['cp949', ['김민준', '이서연', '박지호']],
    ['cp949', ['노트북', '마우스', '키보드']],
    ['cp949', Array.from({ length: 30 }, (_item, row) => `주문 ${'ABC'.repeat(row)}`)],
    ['cp949', ['강남 커피샾', '배송이 완료되었습니다', '가격은 5€']],
    ['windows1252', ['PROMOÇÃO', 'AÇÚCAR', 'PÃO']],
    ['cp949', ['채준호', '염규리', '동채민']],
    ['cp949', ['속초군', '밀양군', '용산구']],
    ['windows1252', ['HYÈRES', 'MÉRIGNAC', 'PARIS']],
    ['windows1252', ['Müller', 'Köln', 'Straße']],
    ['windows1252', ['£5', '21°C', 'it’s']],
    ['shiftjis', ['東京の倉庫', 'ご注文ありがとうございます', '表示']],
    ['gbk', ['北京仓库', '订单已经发货', '上海市']],
    ['windows1251', ['Склад в Казани', 'Заказ отправлен', 'Москва']],
  ] as const;
  for (const [encoding, values] of tables)
    it(`needs no option for ${values[0]} in ${encoding}, as a file or a stream`, async () => {
      const lines = iconv.encode(values.map((value) => JSON.stringify({ value })).join('\n'), encoding);
      for (const bytes of [toTable(values, encoding), Buffer.concat([lines, Buffer.from('\n')])])
        for (const fileName of ['a.txt', undefined])
          assert.deepEqual(await read(bytes, { fileName }), { values, error: '' });
    });

  for (const [encoding, values, candidate] of [
    ['euckr', ['홍길동'], 'EUC-KR ("홍길동")'],
    ['windows1250', ['Łódź', 'Zamówienie zostało wysłane', 'Książka'], 'Windows-1250 ("Łódź")'],
    ['windows1250', ['ŁÓDŹ', 'ZAMÓWIENIE ZOSTAŁO WYSŁANE', 'KSIĄŻKA'], 'Windows-1250 ("ŁÓDŹ")'],
    ['windows1254', ['TEKİRDAĞ', 'SİPARİŞ ALINDI', 'ÖDEME BAŞARILI'], 'Windows-1254 ("TEKİRDAĞ")'],
    ['gbk', ['任俊熙', '覃国琴', '许俊熙'], 'GBK ("任俊熙")'],
    ['shiftjis', ['西原 貞子', '南 進', '石崎 隆'], 'Shift-JIS ("西原 貞子")'],
    ['windows1253', ['Αθήνα', 'Θεσσαλονίκη', 'Πάτρα'], 'Windows-1253 ("Αθήνα")'],
  ] as const)
    it(`sends nothing for ${values[0]} until the encoding is given`, async () => {
      const bytes = toTable(values, encoding);
      const doubt = await read(bytes, { fileName: 'a.csv' });
      assert.deepEqual(doubt.values, []);
      assert.ok(doubt.error.includes('--encoding') && doubt.error.includes(candidate), doubt.error);
      assert.deepEqual(await read(bytes, { fileName: 'a.csv', encoding }), { values, error: '' });
    });

  it('does not read damaged text as Cyrillic', async () => {
    const readCell = (cell: string) =>
      read(Buffer.from(`key,value\n1,${cell}\n`, 'latin1'), { fileName: 'a.csv' });
    assert.match(
      (await readCell('Andr\xcc\xa9 \xf7 Tom\xcc\xc1\x81\xc1')).error,
      /The encoding is not clear/,
    );
    assert.equal(
      (await readCell('C\xef\xbf\xbd\xef\xbf\xbdte d\xef\xbf?')).error,
      '2 This is not valid UTF-8.',
    );
  });

  it('converts plain lines from a given encoding, also if they are valid UTF-8 or a chunk splits them', async () => {
    const bytes = iconv.encode('치킨\n', 'cp949');
    const { values } = await read([bytes.subarray(0, 1), bytes.subarray(1)], { encoding: 'euckr' });
    assert.deepEqual(values, ['치킨']);
  });

  it('names the line that is invalid in the given encoding', async () => {
    const bytes = Buffer.from('key,value\na,b\nc,\xff\xff\n', 'latin1');
    assert.equal((await read(bytes, { encoding: 'euckr' })).error, '3 This is not valid EUC-KR.');
    assert.equal((await read(bytes, { encoding: 'utf8' })).error, '3 This is not valid UTF-8.');
  });

  it('has several names for its encoding', () => {
    const names = ['CP949', 'ms949', 'EUC-KR', 'Shift_JIS', 'cp1252', 'Big5', 'UTF-16LE', 'base64'];
    const expected = ['euckr', 'euckr', 'euckr', 'shiftjis', 'windows1252', 'cp950', 'utf16le', undefined];
    assert.deepEqual(names.map(findEncoding), expected);
  });
});
