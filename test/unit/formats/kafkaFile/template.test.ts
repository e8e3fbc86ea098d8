/** Tests which braces are template calls, which are errors and which are plain text. */

import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { fillPlaceholders } from '../../../../src/base/localizer.ts';
import { readArguments } from '../../../../src/formats/kafkaFile/arguments.ts';
import { escapeTemplate } from '../../../../src/formats/kafkaFile/literal.ts';
import type { KafkaFileProblem } from '../../../../src/formats/kafkaFile/syntax.ts';
import {
  parseTemplate,
  renderTemplate,
  unknownCallProblems,
} from '../../../../src/formats/kafkaFile/template.ts';
import { scaleRuns } from '../../../shortRun.ts';
import { countingFunctions } from './countingFunctions.ts';
import { countScannedCharacters } from './countScannedCharacters.ts';

const now = Date.UTC(2026, 10, 2, 10, 0, 0, 250);

function render(text: string, seed = 0): string {
  const functions = countingFunctions();
  functions.seed(seed);
  return renderTemplate(parseTemplate(text), now, functions);
}

/** Formats each problem as `severity "marked text": message`. */
function problems(text: string): readonly string[] {
  const template = parseTemplate(text);
  const reported: readonly KafkaFileProblem[] = [
    ...template.problems,
    ...unknownCallProblems(template, countingFunctions()),
  ];
  return reported.map(
    (problem) =>
      `${problem.severity} "${text.slice(problem.start, problem.end)}": ${fillPlaceholders(problem.template, ...problem.values)}`,
  );
}

describe('templates', () => {
  const rendered: readonly (readonly [string, string])[] = [
    ['plain', 'plain'],
    ['order-{{string.uuid}}', 'order-uuid1'],
    ['{{string.uuid}}/{{string.uuid}}', 'uuid1/uuid2'],
    ['{"id":{{number.int}}}', '{"id":1001}'],
    ['{"a":{"id":{{number.int}}}}', '{"a":{"id":1001}}'],
    ['{{{number.int}}}', '{1001}'],
    ['{{number.int(5)}}', '6'],
    ['{{number.int( 5 )}}', '6'],
    ['{{number.int()}}', '1001'],
    ["{{helpers.arrayElement(['a','b'])}}", 'b'],
    ['{{helpers.arrayElement(["a","b"])}}', 'b'],
    ['{{helpers.arrayElement([{"a":{"b":1}}])}}', '{"b":1}'.replace('{"b":1}', '{"a":{"b":1}}')],
    ['{{location.point({min: 1, "max": 2}, \'x\')}}', '{"x":1,"values":[{"min":1,"max":2},"x"]}'],
    ['{{location.point(female)}}', '{"x":1,"values":["female"]}'],
    ['{{$timestamp}} {{$date.now}}', '1793613600250 1793613600250'],
    ['{{$date.iso}} {{$date.unix}}', '2026-11-02T10:00:00.250Z 1793613600'],
    ['{{ string.uuid }}', '{{ string.uuid }}'],
    ['{{}} {{1}} {{Upper.case}}', '{{}} {{1}} {{Upper.case}}'],
    ['{{$other}}', '{{$other}}'],
  ];
  for (const [text, expected] of rendered) {
    it(`${text} → ${expected}`, () => assert.equal(render(text), expected));
  }

  it('does not expand templates in the result of a call', () => {
    assert.equal(render("{{helpers.arrayElement(['{{string.uuid}}'])}}"), '{{string.uuid}}');
  });

  it('propagates an error from a function', () => {
    assert.throws(() => render('{{date.fail}}'), /date\.fail refuses/);
  });
});

describe('template diagnostics', () => {
  const validTexts = [
    '{"a":{"b":1}}',
    '{"a":{"b":{"c":{"d":[]}}}}',
    '{"a":{"b":"x.y"}}',
    '{"a":{"site":"www.example.com"}}',
    '{"a":{"b":{{number.int}}}}',
    '{"a":{"b":true}}',
    '{a:{b:1.5}}',
    '{{"a":1}}',
    '{% if x %}}',
    'a {{ b',
    '}}',
  ];
  for (const text of validTexts) {
    it(`reports nothing for ${text}`, () => assert.deepEqual(problems(text), []));
  }

  const table: readonly (readonly [string, string])[] = [
    ['"string.uuid}}"', 'error "string.uuid}}": Template "string.uuid" must start with {{.'],
    ['{number.int(5)}}', 'error "number.int(5)}}": Template "number.int(5)" must start with {{.'],
    ['$timestamp}}', 'error "$timestamp}}": Template "$timestamp" must start with {{.'],
    ['a {{string.uuid b\nc', 'error "{{string.uuid b": Template "string.uuid b" must end with }}.'],
    ['{{string.{{uuid}}', 'error "{{": Unexpected {{ inside a template.'],
    [
      '{{uuid}}',
      'error "{{uuid}}": Template "uuid" is not a function call. Write it like string.uuid or number.int(10).',
    ],
    [
      '{{a.b.c}}',
      'error "{{a.b.c}}": Template "a.b.c" is not a function call. Write it like string.uuid or number.int(10).',
    ],
    ['{{strin.uuid}}', 'error "strin": Unknown template module "strin".'],
    ['x {{string.guid}}', 'error "guid": Template module "string" has no method "guid".'],
    ['{{random.uuid}}', 'information "random.uuid": "random.uuid" was renamed to "string.uuid".'],
    ['{{}}', 'warning "{{}}": "{{}}" is not a template, so it is published as plain text.'],
    [
      '{{ string.uuid }}',
      'warning "{{ string.uuid }}": "{{ string.uuid }}" is not a template, so it is published as plain text.',
    ],
    ['{{$now}}', 'warning "{{$now}}": "{{$now}}" is not a template, so it is published as plain text.'],
  ];
  for (const [text, expected] of table) {
    it(JSON.stringify(text), () => assert.deepEqual(problems(text), [expected]));
  }

  it('never throws and reports valid ranges for any text', async () => {
    const token = fastCheck.constantFrom(
      '{{',
      '}}',
      '{',
      '}',
      'string.uuid',
      'a',
      '.',
      '(',
      ')',
      '"',
      "'",
      '[',
      ',',
      ' ',
      '\n',
      '$timestamp',
      '😀',
    );
    await fastCheck.assert(
      fastCheck.property(fastCheck.array(token, { maxLength: 20 }), (tokens) => {
        const text = tokens.join('');
        const template = parseTemplate(text);
        for (const { start, end } of [...template.problems, ...template.calls]) {
          assert.ok(start >= 0 && start < end && end <= text.length, `${text} ${start} ${end}`);
        }
        if (template.calls.length === 0) {
          assert.equal(render(text), text);
        }
      }),
      { numRuns: scaleRuns(3000) },
    );
  });

  it('leaves nested JSON without templates unchanged', async () => {
    await fastCheck.assert(
      fastCheck.property(fastCheck.jsonValue({ stringUnit: 'grapheme-ascii' }), (value) => {
        const text = JSON.stringify(value);
        fastCheck.pre(!/"[^"]*[{}][^"]*"/.test(text));
        assert.deepEqual(problems(text), []);
        assert.equal(render(text), text);
      }),
    );
  });

  for (const piece of ['{"a":', '}', '{{ ', '{{a.b(', "{{'"])
    it(`scans twice as much for twice as many repetitions of ${piece}`, () => {
      const measure = (count: number): number =>
        countScannedCharacters(() => parseTemplate(`${piece.repeat(count)}}}`, true));
      const growth = measure(4_000) / measure(2_000);
      assert.ok(growth < 2.2, `the work grew by a factor of ${growth}`);
    });

  // The count above omits regular expressions.
  it('finds no call and no problem in a megabyte of braces', () => {
    for (const text of [`${'{"a":'.repeat(100_000)}1${'}'.repeat(100_000)}`, '{{ '.repeat(300_000)]) {
      const { calls, problems } = parseTemplate(text);
      assert.deepEqual({ calls, problems }, { calls: [], problems: [] });
    }
  });
});

describe('escapeTemplate', () => {
  it('quotes text that looks like a template', () => {
    assert.equal(escapeTemplate('Hello {{person.firstName}}'), "Hello {{'{{person.firstName}}'}}");
    assert.equal(escapeTemplate('{"a":{"b":1}}'), '{"a":{"b":1}}');
    assert.equal(renderTemplate(parseTemplate("{{'{{a}}'}} {{'a'}}"), 0), "{{a}} {{'a'}}");
  });

  it('renders any escaped text unchanged and without problems', async () => {
    const pieces = [
      '{',
      '}',
      '{{',
      '}}',
      "'",
      '"',
      'a',
      'string.uuid',
      '$timestamp',
      "x.y('a')",
      ' ',
      '\n',
      '-',
      '.',
    ];
    const text = fastCheck.array(fastCheck.constantFrom(...pieces), { maxLength: 12 });
    await fastCheck.assert(
      fastCheck.property(text, (parts) => {
        const template = parseTemplate(escapeTemplate(parts.join('')));
        assert.deepEqual(template.problems, []);
        assert.ok(template.calls.every(({ kind }) => kind === 'literal'));
        assert.equal(renderTemplate(template, 0), parts.join(''));
      }),
      { numRuns: scaleRuns(20_000) },
    );
  });
});

describe('readArguments', () => {
  const read = (text: string) => readArguments(text, 0)?.values;

  it('reads JSON, single quotes, bare keys and escapes', () => {
    assert.deepEqual(read("1, -2.5e3, true, null, 'it\\'s', \"a\\u0041\\n\")"), [
      1,
      -2500,
      true,
      null,
      "it's",
      'aA\n',
    ]);
    assert.deepEqual(read("{ a: [1, {b: 'c'}], 'd-e': false, })"), [{ a: [1, { b: 'c' }], 'd-e': false }]);
    assert.deepEqual(read(')'), []);
  });

  it('rejects malformed arguments', () => {
    for (const text of [
      '',
      'a)',
      '[1',
      '{a})',
      "'x)",
      '1 2)',
      '01)',
      '[,])',
      `${'['.repeat(100)}${']'.repeat(100)})`,
    ]) {
      assert.equal(read(text), undefined, text);
    }
  });

  it('round-trips any JSON value', async () => {
    await fastCheck.assert(
      fastCheck.property(fastCheck.jsonValue({ maxDepth: 5 }), (value) => {
        assert.deepEqual(read(`${JSON.stringify(value)})`), [JSON.parse(JSON.stringify(value))]);
      }),
    );
  });
});
