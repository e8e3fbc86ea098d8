/** Tests the sample of a message type that several listeners read. */
import assert from 'node:assert/strict';
import { listCodeTypes } from '../../../../../src/formats/messages/shape/codeTypes.ts';
import { integer, listener, object, sample, text } from './payloadFixtures.ts';

describe('a sample for several listeners', () => {
  it('has a text that only the second listener parses', () => {
    const loan = (cover = text) =>
      object('Loan', { books: { type: 'array', items: object('Book', { cover }) } });
    const { value } = sample([
      listener('Desk.java', loan()),
      listener('Shelf.java', loan({ anyOf: [{ enum: ['HARD'] }, text] })),
    ]);
    assert.deepEqual(value, { books: [{ cover: 'HARD' }] });
  });

  it('has the fields that each listener reads from a tree', () => {
    const tree = (name: string) => ({
      type: 'object',
      properties: { [name]: integer },
      additionalProperties: true,
    });
    const { value, notes } = sample([
      listener('Desk.java', tree('days')),
      listener('Shelf.java', tree('row')),
    ]);
    assert.deepEqual([Object.keys(value), notes], [['days', 'row'], []]);
  });

  it('is named after its discriminator if it has no class', () => {
    const tree = { type: 'object', properties: { kind: { enum: ['lost'] } } };
    const discriminator = { kind: 'field', name: 'kind', value: 'lost' } as const;
    assert.equal(listCodeTypes([listener('Desk.java', tree, { discriminator })])[0]?.name, 'lost');
  });
});
