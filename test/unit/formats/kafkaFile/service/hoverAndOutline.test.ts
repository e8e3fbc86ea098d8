/** Tests hovers, folding ranges and the outline of `.kafka` files. */

import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { parseKafkaFile } from '../../../../../src/formats/kafkaFile/parse.ts';
import { getHover } from '../../../../../src/formats/kafkaFile/service/hover.ts';
import { dataNeededForHover } from '../../../../../src/formats/kafkaFile/service/serviceData.ts';
import { getFoldingRanges, getOutline } from '../../../../../src/formats/kafkaFile/service/structure.ts';
import { consumer, cursorAt, pickData, producer } from './support.ts';

describe('hover', () => {
  const rows: readonly (readonly [string, RegExp])[] = [
    ['PROD|UCER', /publishes a message/],
    ['CONSUMER\ntopic: or|ders', /^orders on prod Partitions: 3 · replication factor: 2 7 messages$/],
    [`${consumer}fr|om: 1`, /^Where reading starts/],
    [`${consumer}from: earl|iest`, /oldest/],
    [`${consumer}ke|y: a`, /^$/],
    [`${producer}key-format: str|ing(hex)`, /^Text/],
    [`${producer}-- @ac|ks: 1`, /replicas/],
    ['-- @do: ki|ll 3', /crash/],
    ['-- @do: fa|ult 2 Produce duplicate topic=a', /twice/],
    ['-- @do: fa|ult Produce delay=5', /requests fail/],
    ['-- @do: fa|ult registry', /503/],
    [`${producer}{{number.i|nt({min: 4, max: 4})}}`, /example: 4$/],
    [`${producer}{{$date.un|ix}}`, /seconds. 5$/],
    [`${producer}{{no.su|ch}}`, /^$/],
    [`-- @var host = b\n${producer}-- @var host = c\n{{ho|st}}`, /line 4: c$/],
    [`${producer}{{ho|st}}`, /environments.json: a$/],
    [`${producer}{{tok|en}}`, /is a secret/],
    [`${producer}text\nke|y: a`, /^$/],
  ];
  for (const [text, expected] of rows) {
    it(JSON.stringify(text), () => {
      const { sentences = [], code = '' } =
        getHover(cursorAt(text), pickData(dataNeededForHover(cursorAt(text)))) ?? {};
      assert.match(
        [...sentences.map((sentence) => englishLocalizer.t(...sentence)), code].join(' ').trim(),
        expected,
      );
    });
  }
});

describe('folding and outline', () => {
  const text = `-- @var a = 1\n${producer}{\n"a": "[",\n"b": []\n}\n\n###\n${consumer}\n-- @do: kill 2\n-- @var b = 2\nCONSUMER`;

  it('folds multi-line blocks, and JSON up to its last field', () => {
    for (const ending of ['\n', '\r\n']) {
      const file = parseKafkaFile(text.replaceAll('\n', ending));
      const line = (offset: number) => file.text.slice(0, offset).split('\n').length;
      assert.deepEqual(
        getFoldingRanges(file).map(({ start, end }) => `${line(start)}-${line(end)}`),
        ['2-7', '4-6', '10-11'],
      );
    }
  });

  it('lists blocks, variables and steps, including those after a consumer', () => {
    assert.deepEqual(
      getOutline(parseKafkaFile(text)).map(({ name }) => name),
      ['a', 'PRODUCER p', 'CONSUMER g', 'kill 2', 'b', 'CONSUMER'],
    );
  });

  it('keeps a variable inside a consumer with that consumer', () => {
    for (const rest of ['', '\n\nCONSUMER', '\n-- @expect-none\nCONSUMER']) {
      assert.equal(
        parseKafkaFile(`${consumer}-- @var b = 2${rest}`).blocks[0]?.block.pragmas[0]?.name.text,
        'var',
      );
    }
  });
});
