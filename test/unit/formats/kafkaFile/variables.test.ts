/** Tests variable diagnostics and the substitution of variables in consumers and expectations. */
import assert from 'node:assert/strict';
import { faker } from '@faker-js/faker/locale/en';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { planConsumer } from '../../../../src/formats/kafkaFile/plan.ts';
import {
  undefinedVariableProblems,
  unknownColumnProblems,
} from '../../../../src/formats/kafkaFile/variables/problems.ts';
import { referenceAt } from '../../../../src/formats/kafkaFile/variables/reference.ts';
import { createBlockScope } from '../../../../src/formats/kafkaFile/variables/scope.ts';
import { substituteText } from '../../../../src/formats/kafkaFile/variables/substitute.ts';
import { createTemplateFunctions } from '../../../../src/services/run/templateFunctions.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';
import { countingFunctions } from './countingFunctions.ts';

const head = 'PRODUCER created\ntopic: t\n';

function problems(text: string): string {
  const file = parseKafkaFile(text);
  return [
    ...findFileProblems(file, countingFunctions()),
    ...undefinedVariableProblems(file, ['region']),
    ...file.blocks.flatMap((located) => unknownColumnProblems(located, ['name'])),
  ]
    .map(
      ({ severity, start, end, fix }) =>
        `${severity} ${text.slice(start, end)}${fix ? ` → ${fix.newText}` : ''}`,
    )
    .join('; ');
}

describe('variables', () => {
  const table: readonly (readonly [string, string])[] = [
    [`-- @var a = 1\n${head}{{a}} {{region}} {{env.X}} {{created.value.id}} {{'{{b}}'}}`, ''],
    [`${head}key: {{row.name}}\n-- @messages: lines\n{"name":1}\n-- {"name":2}`, ''],
    [`${head}{{regoin}}`, 'warning {{regoin}} → {{region}}'],
    [`${head}{{craeted.key}}`, 'error {{craeted.key}} → {{created.key}}'],
    [`${head}-- @messages: a.csv\n{{row.nmae}}`, 'error {{row.nmae}} → {{row.name}}'],
    [`${head}{{row.name}}`, 'error {{row.name}}'],
    [`${head}-- @var a = 1\nv\n###\nCONSUMER\ntopic: {{a}}`, 'warning {{a}}'],
    [`${head}{"a":"{{string.uuid","b":{"c":1}}`, 'warning {{string.uuid'],
    ['-- @var a = {{b}}\n-- @var b = 1', 'warning {{b}}'],
    ['-- @var a = 1\n-- @var b = {{a}}\n-- @var a = 2', ''],
    [`-- @var a = {{b}}\n${head}-- @var b = 1\n-- @var c = {{a}}{{b}}\n{{c}}`, 'warning {{b}}'],
    ['CONSUMER\ntopic: {{a}}\n-- @var a = 1', ''],
    [`${head}v\n###\n-- @cluster: dev\n-- @var a = 1\nCONSUMER\ntopic: {{a}}`, ''],
    ['PRODUCER rows\ntopic: t\n{{row.name}}', 'error {{row.name}}'],
    ['-- @var a b = 1\n-- @var c', 'error a b; error -- @var c'],
    ['-- @var a = {{string.nope}}', 'error nope'],
  ];
  for (const [text, expected] of table) {
    it(`${JSON.stringify(text)}: ${expected || 'no problem'}`, () => assert.equal(problems(text), expected));
  }

  const file = parseKafkaFile(
    `-- @var n = 2\n-- @var q = it's "x"\nCONSUMER g{{n}}\ntopic: t{{n}}\npartitions: {{n}}`,
  );
  const [located] = file.blocks;
  assert.ok(located);
  const scope = createBlockScope(file, located, createRunVariables());

  it("prefers a block's variable and cluster to those of the file", () => {
    const top = '-- @cluster: dev\n-- @var a = file\n';
    const second = '-- @cluster: prod\n-- @var a = block\n';
    const twoBlocks = parseKafkaFile(`${top}${head}v\n###\n${second}${head}v`);
    const found = twoBlocks.blocks.map((block) => {
      const blockScope = createBlockScope(twoBlocks, block, createRunVariables());
      return [blockScope.cluster, substituteText('{{a}}', blockScope)];
    });
    assert.deepEqual(found, [
      ['dev', { value: 'file' }],
      ['prod', { value: 'block' }],
    ]);
  });

  it('limits the length of a chain', () => {
    const substituteChain = (length: number) => {
      const lines = Array.from({ length }, (_item, index) => `-- @var v${index + 1} = {{v${index}}}\n`);
      const chain = parseKafkaFile(`-- @var v0 = x\n${lines.join('')}\n${head}a`);
      assert.ok(chain.blocks[0]);
      return substituteText(`{{v${length}}}`, createBlockScope(chain, chain.blocks[0], createRunVariables()));
    };
    assert.deepEqual(substituteChain(99), { value: 'x' });
    assert.match(JSON.stringify(substituteChain(3000)), /chain of more than/);
  });

  it('checks 10,000 variables without comparing each with all others', () => {
    const check = (toValue: (index: number) => string) => {
      const lines = Array.from(
        { length: 10_000 },
        (_item, index) => `-- @var name${index} = ${toValue(index)}\n`,
      );
      const large = parseKafkaFile(`-- @var first = x\n${lines.join('')}\n${head}{{first}}`);
      return undefinedVariableProblems(large, []);
    };
    assert.deepEqual(
      check((index) => (index === 0 ? '{{first}}' : `{{name${index - 1}}}`)),
      [],
    );
    const misspelled = check(() => '{{frist}}');
    assert.equal(misspelled.length, 10_000);
    assert.equal(misspelled.filter(({ fix }) => fix?.newText === '{{first}}').length, 100);
  });

  it('offers a quick fix for only the first 100 unknown block names', () => {
    const found = findFileProblems(parseKafkaFile(head + '{{craeted.key}}'.repeat(101)), countingFunctions());
    assert.equal(found.length, 101);
    assert.equal(found.filter(({ fix }) => fix !== undefined).length, 100);
  });

  it('substitutes variables in a consumer', () => {
    assert.ok(located.block.kind === 'consumer');
    const planned = planConsumer(located.block, scope);
    assert.ok('plan' in planned);
    assert.deepEqual(
      [planned.plan.group, planned.plan.topic.text, planned.plan.partitions],
      ['g2', 't2', [2]],
    );
  });

  it('escapes values inside the strings of an expression', () => {
    assert.deepEqual(substituteText(`"{{q}}" + '{{q}}' + {{n}}`, scope, 'expression'), {
      value: String.raw`"it's \"x\"" + 'it\'s \"x\"' + 2`,
    });
  });

  it('rejects a malformed reference in an expression', () => {
    for (const text of ['"{{Nope}}"', '"{{ n }}"', '"{{n}"'])
      assert.ok('problem' in substituteText(text, scope, 'expression'), text);
  });

  it('never treats a template function as a variable', () => {
    const calls = [...createTemplateFunctions(faker).modules].flatMap(([module, methods]) =>
      [...methods].map((method) => `{{${module}.${method}}}`),
    );
    assert.deepEqual(
      calls.filter((call) => referenceAt(call, 0) !== undefined),
      [],
    );
  });
});
