/** Tests quick fixes, misspelled pragmas, and compatibility with files of "Tools for Apache Kafka". */
import assert from 'node:assert/strict';
import { findFileProblems } from '../../../../../src/formats/kafkaFile/findProblems.ts';
import { encodeWithFormat, readFormat } from '../../../../../src/formats/kafkaFile/formats.ts';
import { legacyFunctionNames } from '../../../../../src/formats/kafkaFile/legacyFunctions.ts';
import { parseKafkaFile } from '../../../../../src/formats/kafkaFile/parse.ts';
import { planConsumer, planProducer } from '../../../../../src/formats/kafkaFile/plan.ts';
import { renderExample } from '../../../../../src/formats/kafkaFile/service/examples.ts';
import { getQuickFixes } from '../../../../../src/formats/kafkaFile/service/fixes.ts';
import { createBlockScope } from '../../../../../src/formats/kafkaFile/variables/scope.ts';
import { createRunVariables } from '../../../../../src/services/run/variables.ts';
import { consumer, functions, producer } from './support.ts';

const problems = (text: string) => findFileProblems(parseKafkaFile(text), functions);
const severities = (text: string) =>
  problems(text)
    .map(({ severity }) => severity)
    .join();

describe('quick fixes', () => {
  const rows: readonly (readonly [above: string, typed: string, severity: string, fixed: string])[] = [
    ['', 'PRODUCER a\n{}', 'error', 'PRODUCER a\ntopic: \n{}'],
    ['', 'PRODUCR x', 'error', 'PRODUCER x'],
    ['', '-- @clustr: prod', 'error', '-- @cluster: prod'],
    ['', '# @cluster: prod', 'error', '-- @cluster: prod'],
    [consumer, 'from earliest', 'error', 'from: earliest'],
    [consumer, 'from', 'error', 'from:'],
    [consumer, '-- @expected: true', 'error', '-- @expect: true'],
    [consumer, '  -- @expect: true', 'error', '-- @expect: true'],
    [consumer, 'key-format: strng(hex)', 'error', 'key-format: string(hex)'],
    [consumer, 'key-format: string(bas64)', 'error', 'key-format: string(base64)'],
    [consumer, `\n-- @cluster: a\n${consumer}`, 'warning', `\n###\n-- @cluster: a\n${consumer}`],
    [producer, 'key a\n{}', 'warning', 'key: a\n{}'],
    [producer, '{{string.uudi}}', 'error', '{{string.uuid}}'],
    [producer, '{{address.city}}', 'information', '{{location.city}}'],
    [producer, '{{random.number}}', 'information', '{{number.int(99999)}}'],
    [producer, '{{internet.color(1)}}', 'error', '{{color.rgb(1)}}'],
  ];
  for (const [above, typed, severity, fixed] of rows) {
    it(JSON.stringify(typed), () => {
      const text = above + typed;
      assert.equal(severities(text), severity);
      const [fix] = problems(text).flatMap((problem) =>
        getQuickFixes(parseKafkaFile(text), problem, functions),
      );
      assert.equal(fix && text.slice(0, fix.start) + fix.newText + text.slice(fix.end), above + fixed);
    });
  }
});

describe('ineffective pragmas', () => {
  const canRun = (text: string) => {
    const file = parseKafkaFile(text);
    return file.blocks.map((located) => {
      const scope = createBlockScope(file, located, createRunVariables());
      return (
        'plan' in
        (located.block.kind === 'producer'
          ? planProducer(located.block, functions, scope)
          : planConsumer(located.block, scope))
      );
    });
  };

  for (const guard of ['-- @clustr: prod', '-- @Cluster: prod', ' -- @cluster: prod', '-- @ cluster: prod']) {
    it(`does not run the blocks that "${guard}" was meant to guard`, () => {
      assert.deepEqual(canRun(`${guard}\n${consumer}${producer}v`), [false, false]);
      assert.deepEqual(canRun(`${consumer}###\n${guard}\n${producer}v`), [true, false]);
      assert.deepEqual(canRun(`${consumer}${guard}\n###\n${producer}v`), [false, true]);
    });
  }

  it('runs a block with a valid guard or a comment that resembles a pragma', () => {
    const text = `\uFEFF-- @cluster: a\n${producer}-- @author Kim\nv`;
    assert.deepEqual([canRun(text), severities(text)], [[true], 'warning']);
  });

  it('ignores a pragma that is commented out', () => {
    const text = `-- PRODUCER\n-- -- @cluster: a\n${consumer}-- -- @expect: true`;
    assert.deepEqual([canRun(text), severities(text)], [[true], '']);
  });

  it('reports a misplaced pragma', () => {
    assert.equal(severities(`${producer}-- @expect-none\nv`), 'error');
    assert.equal(severities(`${consumer}-- @acks: 1`), 'warning');
    assert.equal(severities(`${producer}v\n-- @do: kill 2`), 'warning');
  });
});

describe('compatibility with Tools for Apache Kafka', () => {
  it('allows empty from and format properties', () => {
    assert.equal(severities(`${consumer}from:\nkey-format:\n${producer}value-format:\nv`), '');
  });

  it('accepts the encoding names of Node.js', () => {
    for (const name of ['ascii', 'utf-8', 'ucs2', 'binary'] as const) {
      const format = readFormat(`string(${name})`, false);
      assert.deepEqual('value' in format && encodeWithFormat('aé', format.value), {
        value: Buffer.from('aé', name),
      });
    }
  });

  it('suggests an alternative for a removed function', () => {
    for (const name of ['datatype.json', 'datatype.array', 'helpers.unique']) {
      assert.match(problems(`${producer}{{${name}}}`)[0]?.template ?? '', /no longer exists\. \w+/, name);
    }
  });

  it('limits a value to 100 warnings and still reports its errors', () => {
    const value = `${'{{a.b",'.repeat(500)} {{not valid}}`;
    assert.equal(severities(producer + value), `${'warning,'.repeat(100)}error`);
  });

  it('runs or rejects each legacy function and offers a working fix', () => {
    for (const name of legacyFunctionNames) {
      const [problem] = problems(`${producer}{{${name}}}`);
      assert.equal(
        renderExample(`{{${name}}}`, { functions }) === undefined,
        problem?.severity === 'error',
        name,
      );
      assert.equal(severities(`${producer}{{${problem?.fix?.newText ?? 'no.fix'}}}`), '', name);
    }
  });
});
