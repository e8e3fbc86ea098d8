/** Tests how long decoding waits for a registry, with mock timers. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import { SchemaCache, type SchemaLookup } from '../../../../src/client/schemas/schemaCache.ts';

function lookUpAfter(url: string, delayMs: number): Promise<SchemaLookup> {
  const registry = new RegistryClient({ url });
  registry.findSchema = async () => ({ kind: 'AVRO', text: '"int"', references: [] });
  mock.timers.enable({ apis: ['setTimeout'] });
  try {
    const lookup = new SchemaCache({ registry, l10n: englishLocalizer }).getByName(
      { type: 'id', id: 1 },
      't',
    );
    mock.timers.tick(delayMs);
    return lookup;
  } finally {
    mock.timers.reset();
  }
}

describe('a schema lookup', () => {
  it('waits longer only for a registry that can be behind a proxy', async () => {
    assert.ok('schema' in (await lookUpAfter('https://127.0.0.1', 14_000)));
    assert.match(JSON.stringify(await lookUpAfter('https://127.0.0.1', 30_000)), /in 30 seconds/);
    assert.match(JSON.stringify(await lookUpAfter('http://127.0.0.1', 5_000)), /in 5 seconds/);
  });
});
