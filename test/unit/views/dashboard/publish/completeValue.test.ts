import assert from 'node:assert/strict';
import {
  type CompletionSources,
  completeValue,
} from '../../../../../src/views/dashboard/publish/completeValue.ts';

const sources: CompletionSources = {
  types: [{ properties: { items: { items: { properties: { size: { anyOf: [{ enum: ['S', 'L'] }] } } } } } }],
  samples: ['{"id": 1, "items": [{"size": "S"}]}'],
  now: 0,
  loadSchema: async () => undefined,
  loadTemplates: () => assert.fail('only a template needs the functions'),
};

async function listLabels(text: string, change: Partial<CompletionSources> = {}): Promise<readonly string[]> {
  const suggestions = await completeValue(text, text.length, { ...sources, ...change });
  return suggestions.map(({ label }) => label);
}

describe('completeValue', () => {
  it('combines the code and the messages without duplicates', async () => {
    assert.deepEqual(await listLabels('{"'), ['"items"', '"id"']);
    assert.deepEqual(await listLabels('{"items": [{"size": "'), ['"S"', '"L"']);
  });

  it('uses only the schema if the value has one', async () => {
    const fieldsAt = () => [{ name: 'sum', type: 'long', symbols: [] }];
    assert.deepEqual(await listLabels('{"', { loadSchema: async () => ({ fieldsAt }) }), ['"sum"']);
  });
});
