/** Tests the copy of a renamed topic's subjects, with a real registry. */
import assert from 'node:assert/strict';
import { RegistryClient } from '../../../../src/client/schemas/registryClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { executeSubjectCopy, planSubjectCopies } from '../../../../src/services/admin/subjectCopy.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';

const renames = new Map([['old', 'new']]);
const valueCopy = { from: 'old-value', to: 'new-value' };
const record = (name: string, type: string) =>
  JSON.stringify({ type: 'record', name, fields: [{ name: 'a', type }] });

describe('the subjects of a renamed topic', () => {
  let server: KafkaServer;
  let registry: RegistryClient;
  const register = (subject: string, text: string) =>
    registry.register(subject, { kind: 'AVRO', text, references: [] });

  beforeEach(async () => {
    const options = mergeServerOptions({ schemaRegistry: true }, { brokers: 1, port: 0 });
    server = await startCluster(options, {
      onFailure: assert.ifError,
      log: () => {},
      memoryChanged: () => {},
    });
    registry = new RegistryClient({ url: server.schemaRegistry?.url ?? assert.fail('no registry') });
  });

  afterEach(() => server.close());

  it('are listed unless the registry or the cluster file has the new name', async () => {
    for (const subject of ['old-key', 'old-value', 'new-key', 'other-value'])
      await register(subject, '"string"');
    assert.deepEqual(await planSubjectCopies(registry, renames, []), [valueCopy]);
    assert.deepEqual(await planSubjectCopies(registry, renames, ['new-value']), []);
  });

  it('are copied with the latest schema, its references and the level', async () => {
    await register('money', record('Money', 'long'));
    await register('old-value', '"string"');
    await registry.setLevel('old-value', 'NONE');
    const references = [{ name: 'Money', subject: 'money', version: 1 }];
    const { id } = await registry.register('old-value', {
      kind: 'AVRO',
      text: record('Order', 'Money'),
      references,
    });
    await executeSubjectCopy(registry, valueCopy);
    const copy = await registry.version('new-value', 'latest');
    assert.deepEqual([copy?.id, copy?.version, await registry.level('new-value')], [id, 1, 'NONE']);
    assert.deepEqual(await registry.versions('old-value'), [1, 2]);
  });

  it('do not get the level NONE that Apicurio reports for an inherited level', async () => {
    await register('old-value', '"long"');
    await registry.setLevel('old-value', 'NONE');
    Object.assign(registry, { url: `${registry.url}/apis/ccompat/v7` });
    await executeSubjectCopy(registry, valueCopy);
    assert.deepEqual(
      [await registry.versions('new-value'), await registry.level('new-value')],
      [[1], undefined],
    );
  });

  it('do not change a subject that an application has registered in the meantime', async () => {
    await register('old-value', '"long"');
    await register('new-value', '"int"');
    await executeSubjectCopy(registry, valueCopy);
    assert.deepEqual(await registry.versions('new-value'), [1]);
  });
});
