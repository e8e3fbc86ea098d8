/**
 * Tests that no response field is forgotten. The type checker requires a value for every field without a
 * default. The other fields are searched by name. `failed.test.ts` covers `errorMessage`, which many APIs
 * share.
 */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allHandlers } from '../../../../../src/cluster/broker/handlers/table.ts';
import type { AnyField } from '../../../../../src/formats/protocol/schema.ts';

/** The fields that the broker never sets, with the reason. */
const unsetFields = {
  'Fetch.responses.partitions.preferredReadReplica': 'Consumers read only from leaders.',
  'ApiVersions.zkMigrationReady': 'Kafka 4 does not set it either.',
  'DescribeLogDirs.results.isCordoned': 'cordoned.log.dirs has no effect.',
  'StreamsGroupHeartbeat.acceptableRecoveryLagLegacy': 'Kafka does not set it either.',
  'StreamsGroupHeartbeat.topologyDescriptionRequired': 'Kafka sets it only with a plugin.',
  'StreamsGroupDescribe.groups.topologyDescription': 'Kafka sets it only with a plugin.',
};

/** Matches the files that can build responses. A field that is only computed elsewhere may never be sent. */
const usesMessages = /protocol\/messages\/|messageTypes\.ts|Response\b/;

describe('response fields', () => {
  it('are set by the broker, or listed with a reason', () => {
    const files = globSync(join(import.meta.dirname, '../../../../../src/cluster/broker/**/*.ts'));
    const sources = files.map((file) => readFileSync(file, 'utf8')).filter((text) => usesMessages.test(text));
    const properties = new Set(sources.join().match(/\w+(?=:|,| \})/g));
    const unset = [...allHandlers.values()].flatMap(({ api }) =>
      findUnset(api.response.struct, api.name, properties),
    );
    assert.deepEqual(unset, Object.keys(unsetFields));
  });
});

/** Returns the paths of the optional fields whose names are not among `properties`. */
function findUnset(parent: AnyField, path: string, properties: ReadonlySet<string>): string[] {
  return Object.entries((parent.element ?? parent).fields ?? {}).flatMap(([name, field]) => {
    const isOptional = 'default' in field.options || 'tag' in field.options;
    return isOptional && !properties.has(name)
      ? `${path}.${name}`
      : findUnset(field, `${path}.${name}`, properties);
  });
}
