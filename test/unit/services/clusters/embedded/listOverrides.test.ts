/** Tests which settings are reported as overriding the cluster file. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../../src/base/localizer.ts';
import { listOverrides } from '../../../../../src/services/clusters/embedded/listOverrides.ts';
import type { ClusterSettings } from '../../../../../src/services/clusters/embedded/serverOptions.ts';
import type { ClusterFile } from '../../../../../src/services/project/clusterFile.ts';
import { createStartSources } from './createStartSources.ts';

const file = { port: 9192, brokers: 2, schemaRegistry: { port: 8181 } };

function listLabels(content: ClusterFile, settings: Partial<ClusterSettings>): readonly string[] {
  const sources = createStartSources(content, settings);
  return listOverrides(content, sources, englishLocalizer).map(({ label }) => label);
}

describe('listOverrides', () => {
  it('names each setting with both values', () => {
    assert.deepEqual(listLabels(file, { port: 19_092, brokers: 1, schemaRegistryPort: 0 }), [
      'Setting eddy.cluster.port overrides 9192 with 19092',
      'Setting eddy.cluster.schemaRegistry.port overrides 8181 with 0',
      'Setting eddy.cluster.brokers overrides 2 with 1',
    ]);
  });

  it('omits a default, an equal value, and a value that the file does not declare', () => {
    assert.deepEqual(listLabels(file, { port: 9192 }), []);
    assert.deepEqual(listLabels({ schemaRegistry: true }, { port: 19_092, schemaRegistryPort: 8181 }), []);
  });
});
