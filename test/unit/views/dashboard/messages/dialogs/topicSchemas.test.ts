/** Tests Decode As with a scripted host and a temporary project folder. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { choicesPath } from '../../../../../../src/client/schemas/topicChoices.ts';
import { createTopicSchemas } from '../../../../../../src/views/dashboard/messages/dialogs/topicSchemas.ts';
import { ScriptedHost } from '../../host/scriptedHost.ts';

const stateKey = 'eddy.messages.valueSchema.payments';
const saveLabel = `Save the current selection in ${choicesPath}`;

describe('Decode As', () => {
  let folder: string;
  let schemaFile: string;

  function choose(host: ScriptedHost, subjects = async () => ['orders-value']): Promise<boolean> {
    // The empty text is the result for a file that is too large for the project's reader.
    const project = {
      folders: () => [folder],
      findSchemaFiles: async () => [schemaFile],
      readText: async () => '',
    };
    const cluster = { access: { current: { registry: { subjects } } } };
    return createTopicSchemas({ host, project, cluster } as never).choose('payments', 'value', undefined);
  }

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-decode-'));
    schemaFile = join(folder, 'shop.proto');
    await writeFile(schemaFile, 'syntax = "proto3"; package shop; message Payment {} message Refund {}');
  });

  afterEach(() => rm(folder, { recursive: true }));

  it('stores a schema file and its message type, and moves them to the project on request', async () => {
    const host = new ScriptedHost('shop.proto', 'shop.Refund', saveLabel);
    assert.equal(await choose(host), true);
    assert.deepEqual(host.stored.get(stateKey), { file: schemaFile, root: folder, message: 'shop.Refund' });
    assert.equal(await choose(host), true);
    assert.equal(host.stored.get(stateKey), undefined);
    assert.deepEqual(JSON.parse(await readFile(join(folder, choicesPath), 'utf8')).topics, [
      { topic: 'payments', value: { file: 'shop.proto', message: 'shop.Refund' } },
    ]);
  });

  it('does not overwrite a file with errors', async () => {
    const file = join(folder, choicesPath);
    await mkdir(dirname(file));
    await writeFile(file, '{ broken');
    const host = new ScriptedHost(saveLabel);
    host.stored.set(stateKey, { format: 'msgpack' });
    assert.equal(await choose(host), false);
    assert.equal(await readFile(file, 'utf8'), '{ broken');
    assert.equal(host.messages.length, 1);
  });

  it('does not overwrite a file that is not valid UTF-8', async () => {
    const file = join(folder, choicesPath);
    const bytes = Buffer.from('{"topics":[{"topic":"menus","value":{"file":"café.avsc"}}]}', 'latin1');
    await mkdir(dirname(file));
    await writeFile(file, bytes);
    const host = new ScriptedHost(saveLabel);
    host.stored.set(stateKey, { format: 'msgpack' });
    assert.equal(await choose(host), false);
    assert.deepEqual(await readFile(file), bytes);
  });

  it('offers files while the registry fails, and no Browse on a host without file paths', async () => {
    const host = new ScriptedHost();
    assert.equal(await choose(host, () => Promise.reject(new Error('down'))), false);
    const offered = ['shop.proto', 'Browse…', 'Cannot list the subjects'].filter((label) =>
      host.pickers[0]?.includes(label),
    );
    assert.deepEqual(offered, ['shop.proto', 'Cannot list the subjects']);
  });
});
