/** Tests which topics an error in the cluster file affects. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { parseDeclarations } from '../../../../src/services/project/parseDeclarations.ts';

const parse = (text: string) => parseDeclarations({ text }, englishLocalizer);

describe('parseDeclarations', () => {
  for (const [title, text, blocked] of [
    ['a valid file', '{"topics":{"a":{}}}', []],
    ['an unknown key in an entry', '{"topics":{"a":{"partitons":1},"a-2":{}}}', ['a']],
    ['an entry that is set twice', '{"topics":{"a":{},"a":{},"b":{}}}', ['a']],
    ['too many replicas', '{"brokers":1,"topics":{"a":{"replicationFactor":2},"b":{}}}', ['a']],
    ['invalid subjects', '{"schemas":{"a-key":1,"b-value-value":1,"c-value":"c.avsc"}}', ['a', 'b-value']],
    ['an invalid value of another key', '{"port":"x","topics":{"a":{}}}', []],
    ['an unknown key below another key', '{"schemaRegistry":{"prot":1}}', []],
  ] as const)
    it(`blocks ${blocked.join(' and ') || 'no topic'} for ${title}`, () => {
      const { problemsByTopic, fatalProblem } = parse(text);
      assert.deepEqual([...problemsByTopic.keys()], blocked);
      assert.equal(fatalProblem, undefined);
    });

  for (const text of [
    '{\n"topics":{"a":{}',
    '{\n"topcs":{}}',
    '{\n"schemas":[]}',
    '{"topics":{},\n"topics":{}}',
    '\n[]',
  ])
    it(`reports unknown declarations for ${JSON.stringify(text)}`, () => {
      assert.equal(parse(text).fatalProblem?.line, 2);
    });

  it('reports unknown declarations for a file that cannot be read', () => {
    assert.equal(
      parseDeclarations({ failure: 'Denied.' }, englishLocalizer).fatalProblem?.message,
      'Denied.',
    );
  });

  it('parses again only after the text or the language has changed', () => {
    const text = '{"topics":{"a":1}}';
    const first = parse(text);
    assert.equal(parse(text), first);
    const translated = parseDeclarations({ text }, { ...englishLocalizer, t: () => '번역' });
    assert.equal(translated.problemsByTopic.get('a')?.message, '번역');
    assert.deepEqual(parse('{"topics":{"a":{}}}').content, { topics: { a: {} } });
  });

  it('keeps the valid keys and entries', () => {
    const { content, firstProblem } = parse(
      '{"port":1234,"brokers":"x","topics":{"a":{"partitions":2},"b":1},"schemas":{"a-value":"a.avsc"}}',
    );
    assert.match(firstProblem?.message ?? '', /brokers/);
    assert.deepEqual(content, {
      port: 1234,
      topics: { a: { partitions: 2 } },
      schemas: { 'a-value': 'a.avsc' },
    });
  });
});
