import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { createRowTypeFinder } from '../../../../../src/client/produce/input/rowTypes.ts';
import { noChoices } from '../../../../../src/client/schemas/topicChoices.ts';
import type { RowType } from '../../../../../src/formats/messages/csv/csvTypes.ts';
import { listedRegistry } from '../../schemas/listedRegistry.ts';

const loadContext = async () => ({
  registry: listedRegistry,
  choices: noChoices,
  folder: import.meta.dirname,
  l10n: englishLocalizer,
});

function listColumns(types: readonly RowType[]): readonly string[] {
  return types.flatMap(({ name, fields }) => fields.map((field) => `${name}.${field.name}: ${field.type}`));
}

describe('the types of CSV columns', () => {
  it("come from the topic's schema, without a search of the code", async () => {
    const find = createRowTypeFinder('orders', loadContext, () => assert.fail('The code was searched.'));
    assert.deepEqual(listColumns(await find()), ['shop.Order.id: long']);
  });

  it('otherwise come from the code, which is searched once', async () => {
    const properties = {
      state: { type: 'string', enum: ['OPEN', null], 'x-aliases': ['status'] },
      day: { anyOf: [{ type: 'string', format: 'date' }, { type: 'null' }] },
      count: { type: 'integer', format: 'int32' },
    };
    const findPayloads = mock.fn(
      async () => ({ payloads: [{ typeName: 'Parcel', value: { type: 'object', properties } }] }) as never,
    );
    const find = createRowTypeFinder('other', loadContext, findPayloads);
    assert.deepEqual(listColumns(await find()), [
      'Parcel.state: string',
      'Parcel.status: string',
      'Parcel.day: string (date) | null',
      'Parcel.count: integer',
    ]);
    assert.deepEqual((await find())[0]?.fields[0]?.symbols, ['OPEN']);
    assert.equal(findPayloads.mock.callCount(), 1);
  });

  it('are unknown without a schema and a project', async () => {
    assert.deepEqual(await createRowTypeFinder('other', loadContext, async () => undefined)(), []);
  });
});
