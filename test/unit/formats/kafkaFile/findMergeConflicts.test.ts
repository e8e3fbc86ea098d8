/** Tests the diagnostics and test messages of a file that a merge has damaged. */
import assert from 'node:assert/strict';
import { findFileProblems } from '../../../../src/formats/kafkaFile/findProblems.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import { emptyText, writeProducerText } from '../../../../src/formats/kafkaFile/producerText.ts';
import { findSavedMessages } from '../../../../src/formats/messages/shape/findSavedMessages.ts';

const block = (value: string, topic = 'orders') => `PRODUCER\ntopic: ${topic}\n${value}\n###`;
const conflict = (ours: string, theirs: string) => `<<<<<<< HEAD\n${ours}\n=======\n${theirs}\n>>>>>>> other`;

function search(text: string) {
  const readText = () => `${text}\n${block('intact')}`;
  const { saved, searchNotes } = findSavedMessages('orders', [{ path: 'a.kafka', readText }]);
  return [saved?.map((message) => message.text.value), searchNotes?.flatMap(({ values }) => values)];
}

describe('a merged .kafka file', () => {
  for (const [title, text, place] of [
    ['in a value', block(conflict('a', 'b')), 'a.kafka:3'],
    ['with CRLF', block(conflict('a', 'b')).replaceAll('\n', '\r\n'), 'a.kafka:3'],
    ['around whole blocks', conflict(block('a'), block('b')), 'a.kafka:1'],
    ['after a byte order mark', `\uFEFF${conflict(block('a'), block('b'))}`, 'a.kafka:1'],
    ['with only its first marker', block('<<<<<<< HEAD\na'), 'a.kafka:3'],
    ['with only its last marker', block('a\n>>>>>>> other'), 'a.kafka:4'],
  ] as const) {
    it(`reports a conflict ${title}, and offers only the other blocks`, () => {
      const problems = findFileProblems(parseKafkaFile(text));
      assert.deepEqual(
        problems.map(({ code, severity }) => [code, severity]),
        [['merge-conflict', 'error']],
      );
      assert.deepEqual(search(text), [['intact'], [place]]);
    });
  }

  it('reports two joined blocks for the topics of both', () => {
    for (const [first, second] of [
      ['orders', 'refunds'],
      ['refunds', 'orders'],
    ])
      assert.deepEqual(search(block(`a\n${block('b', second)}`, first)), [['intact'], ['a.kafka:4']]);
  });

  it('offers a saved message whose own value looks like a damaged block', () => {
    for (const value of [conflict('a', 'b'), 'a\nPRODUCER b', 'a\n ###']) {
      const text = writeProducerText({ ...emptyText, topic: 'orders', tombstone: false, value }, 'saved');
      assert.deepEqual(search(text), [[value, 'intact'], []]);
    }
  });

  it('accepts text that only resembles a marker', () => {
    const value = 'Title\n=======\n<<<<<<<<<<\na >>>>>>> b';
    assert.deepEqual(search(block(value)), [[value, 'intact'], []]);
  });
});
