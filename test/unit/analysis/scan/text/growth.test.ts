/**
 * Checks that scanning is linear in the file length. Tests count reads instead of measuring time. The work of
 * a regular expression cannot be counted, so those inputs are long enough that quadratic matching would take
 * minutes. A short run uses smaller inputs, and checks only the results.
 */
import assert from 'node:assert/strict';
import type { ConfigEntry } from '../../../../../src/analysis/scan/text/configTree.ts';
import { findSettingTopics } from '../../../../../src/analysis/scan/text/settings.ts';
import { isShortRun } from '../../../../shortRun.ts';
import { namesInText } from './namesInText.ts';

/** Returns how often each key is read in a flat file with `count` keys. */
function readsPerKey(count: number): number {
  let reads = 0;
  const entries = Array.from({ length: count }, (_, index): ConfigEntry => {
    const value = { kind: 'text', value: `orders-${index}`, start: 0 } as const;
    return {
      get key() {
        reads += 1;
        return `kafka.area${index}.topic`;
      },
      keyStart: 0,
      value,
    };
  });
  assert.equal(findSettingTopics({ kind: 'map', entries }, new Set()).length, count);
  // Rounding down discards the reads that happen once per file.
  return Math.floor(reads / count);
}

describe('a long configuration', () => {
  it('reads each key as often as in a short configuration', () => {
    assert.equal(readsPerKey(1_000), readsPerKey(10));
  });

  it('has exact name ranges in an embedded file', () => {
    const lines = Array.from({ length: 3_000 }, (_, index) => `    app.area${index}.topic=orders-${index}`);
    const text = `data:\n  kafka.properties: |\n    kafka.acks=all\n${lines.join('\n')}\n`;
    const names = namesInText('config.yml', text);
    assert.equal(names.length, lines.length);
    assert.deepEqual(
      names.filter(({ name, start, end }) => text.slice(start, end) !== name),
      [],
    );
  });
});

describe('a text with unclosed delimiters', () => {
  const sizeBytes = (isShortRun ? 8 : 256) * 1024;
  const texts: readonly (readonly [path: string, first: string, mark: string])[] = [
    ['chart.yml', 'kafka:\n  topic: orders', 'x{{ '],
    ['main.tf', 'resource "kafka_topic" "a" {\n  name = "orders"\n}', '\\"'],
    ['create.sh', 'kafka-topics.sh --create --topic orders', '<<END\n'],
    ['create.sh', 'kafka-topics.sh --create --topic orders', '$' + '{A '],
    ['Dockerfile', 'RUN kafka-topics.sh --create --topic orders', '\n'],
    ['notes.md', '`kcat -t orders`', '`'],
    ['app.toml', '[kafka]\ntopic = "orders"\na = ', 'kafka'],
    ['main.tf', 'resource "kafka_topic" "a" {\n  name = "orders"\n}\nresource "', 'topic'],
    ['read.sh', 'kafka-topics.sh --create --topic orders\nkcat', ' -G a'],
    ['app.toml', '[kafka]\ntopic = "orders"', '"""\n"""a" '],
    ['app.toml', '[kafka]\ntopic = "orders"', '/* '],
    ['app.toml', '[kafka]\ntopic = "orders"', 'a = [{ '],
    ['app.toml', '[kafka]\ntopic = "orders"', 'a b '],
    ['app.ini', '[kafka]\ntopic = orders', '\n  a'],
    ['app.xml', '<kafka topic="orders"/>', '<!-'],
    ['app.xml', '<kafka topic="orders"/>', '<!--'],
    ['app.xml', '<kafka topic="orders"/>', '<a '],
    ['app.xml', '<kafka topic="orders"/>', '<a a="'],
    ['app.xml', '<kafka topic="orders"/><', 'a'],
    ['app.xml', '<kafka topic="orders"/><a ', 'a'],
    ['main.tf', 'resource "kafka_topic" "a" {\n  name = "orders"\n}', '/* '],
    ['load.sql', "CREATE STREAM a WITH (KAFKA_TOPIC='orders');", '/* '],
    ['load.sql', "CREATE STREAM a WITH (KAFKA_TOPIC='orders');", 'KAFKA BROKER '],
    ['create.ps1', '# kafka\n$topic = "orders"', '$topics = @(\n'],
    ['register.sh', '"connector.class": "a", "topics": "orders"', '"a'],
    ['app.yml', 'kafka:\n  topic: orders\na: "', '\\ '],
    ['app.yml', 'kafka:\n  topic: orders\nb: "', '\n '],
  ];
  for (const [path, first, delimiter] of texts) {
    it(`is scanned in linear time: ${JSON.stringify(delimiter)} in ${path}`, () => {
      const text = `${first}\n${delimiter.repeat(sizeBytes / delimiter.length)}`;
      assert.deepEqual(
        namesInText(path, text).map(({ name }) => name),
        ['orders'],
      );
    });
  }
});

describe('a value with a long run of blanks or quotes', () => {
  it('is trimmed in linear time', () => {
    for (const filler of [' ', '"'])
      assert.deepEqual(namesInText('app.properties', `kafka.topic=a${filler.repeat(256 * 1024)}b`), []);
  });
});

describe('a long chain of placeholders', () => {
  it('is followed once', () => {
    const links = Array.from(
      { length: 5_000 },
      (_, index) => `kafka.a${index}.topic=\${kafka.a${index + 1}.topic}`,
    );
    const names = namesInText('app.properties', `${links.join('\n')}\nkafka.a5000.topic=orders`);
    assert.deepEqual(
      names.map(({ name }) => name),
      ['orders'],
    );
  });
});

describe('Terraform locals that each refer to the next one twice', () => {
  it('are read once each', () => {
    const locals = Array.from({ length: 25 }, (_, i) => `  a${i} = concat(local.a${i + 1}, local.a${i + 1})`);
    const text = `locals {\n${locals.join('\n')}\n  a25 = ["orders"]\n}
resource "kafka_topic" "a" {\n  for_each = toset(local.a0)\n  name = each.key\n}\n`;
    assert.deepEqual(
      namesInText('main.tf', text).map(({ name }) => name),
      ['orders'],
    );
  });
});
