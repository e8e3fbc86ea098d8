/** Tests that a block publishes its whole value, or nothing. */
import assert from 'node:assert/strict';
import { englishLocalizer as l10n } from '../../../../src/base/localizer.ts';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { planProducer } from '../../../../src/formats/kafkaFile/plan.ts';
import { emptyText, writeProducerText } from '../../../../src/formats/kafkaFile/producerText.ts';
import { createBlockScope } from '../../../../src/formats/kafkaFile/variables/scope.ts';
import { findSavedMessages } from '../../../../src/formats/messages/shape/findSavedMessages.ts';
import { listActions } from '../../../../src/services/run/actions.ts';
import { findRunBlockers } from '../../../../src/services/run/runBlockers.ts';
import type { RunContext } from '../../../../src/services/run/runContext.ts';
import { createRunVariables } from '../../../../src/services/run/variables.ts';

const head = 'PRODUCER\ntopic: notes\n';

/** Returns the value of the first block, or the code of the error that prevents it from running alone. */
function plan(text: string): string | undefined {
  const file = parseKafkaFile(text);
  const [first] = file.blocks;
  assert.ok(first?.block.kind === 'producer');
  const result = planProducer(first.block, undefined, createBlockScope(file, first, createRunVariables()));
  return 'error' in result ? result.error.code : result.plan.value?.text;
}

describe('a value above a line that starts with ###', () => {
  for (const ending of ['\n', '\r\n'])
    it(`is an error if the line is a heading inside the text, with ${JSON.stringify(ending)}`, () => {
      const text = `${head}Minutes\n### Decisions\n\nShip it\n###\n${head}b`.replaceAll('\n', ending);
      const problems = findFileProblems(parseKafkaFile(text));
      assert.deepEqual(
        problems.map(({ severity, start, end }) => [severity, text.slice(start, end)]),
        [['error', '### Decisions']],
      );
      assert.equal(plan(text), 'value-cut');
      const { saved } = findSavedMessages('notes', [{ path: 'a.kafka', readText: () => text }]);
      assert.deepEqual(
        saved?.map((message) => message.text.value),
        ['b'],
      );
    });

  for (const rest of [
    'a\n###\nA note',
    'a\n##########\nA note',
    'a\n\n### Refunds\nA note',
    `a\n### Refunds\n-- A comment\n\n${head}b`,
    '{"at":{{$timestamp}},"id":"{{string.uuid}}"}\n### Refunds\nA note',
    '-- @messages: lines\n{"a":1}\n{"a":2}\n### Refunds\nA note',
  ])
    it(`is valid in ${JSON.stringify(rest)}`, () => {
      assert.deepEqual(findFileProblems(parseKafkaFile(head + rest)), []);
    });
});

describe('a block with a merge conflict', () => {
  it('cannot run alone, unlike the other blocks of its file', () => {
    const damaged = `${head}<<<<<<< HEAD\na\n=======\nb\n>>>>>>> other\n`;
    assert.equal(plan(damaged), 'merge-conflict');
    assert.equal(plan(`${head}intact\n###\n${damaged}`), 'intact');
  });
});

describe('a generated block', () => {
  const context = { l10n, variables: createRunVariables(), service: { profile: {} } } as RunContext;
  const lines = [
    '-- @key: id',
    '--@cluster: a',
    '@cluster',
    ' @expect: a',
    '-- expect-none',
    '### Fixes',
    '<<<<<<< a',
  ];
  for (const line of lines)
    it(`publishes a value with the line "${line}"`, () => {
      for (const value of [`first\n${line}\nlast`, `${line.trim()}\nlast`]) {
        const text = writeProducerText({ ...emptyText, topic: 'notes', tombstone: false, value });
        const file = parseKafkaFile(text);
        assert.deepEqual(findRunBlockers(file, listActions(file), context), []);
        assert.equal(plan(text), value);
      }
    });
});
