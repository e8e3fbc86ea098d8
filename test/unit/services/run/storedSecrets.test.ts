/** Tests that a secret stays with its cluster and its environments file, and when it is prompted for. */
import assert from 'node:assert/strict';
import type { SecretStorage } from '../../../../src/base/storedData/stateStorage.ts';
import { parseKafkaFile } from '../../../../src/formats/kafkaFile/parse.ts';
import {
  type ClusterEnvironment,
  loadSecrets,
  saveSecret,
} from '../../../../src/services/run/storedSecrets.ts';

const staging: ClusterEnvironment = {
  path: '/shop/.eddy/environments.json',
  sets: new Map(),
  problems: [],
  name: 'staging',
  values: new Map(),
  secrets: ['token', 'other'],
  cluster: { id: 'x1', name: 'staging' },
};
const file = parseKafkaFile('PRODUCER\ntopic: a\n{{token}}\n###\nPRODUCER\ntopic: a\n{{other}}\n');

describe('stored secrets', () => {
  const stored = new Map<string, string>();
  const storage: SecretStorage = {
    get: async (key) => stored.get(key),
    store: async (key, value) => void stored.set(key, value),
    delete: async (key) => void stored.delete(key),
  };

  /** Loads the secrets of the first block. By default, the user cancels the prompt. */
  const load = (
    environment: ClusterEnvironment,
    prompt = async (_name: string): Promise<string | undefined> => undefined,
  ) => loadSecrets(storage, environment, { file, blocks: file.blocks.slice(0, 1), prompt });

  beforeEach(() => stored.clear());

  it('prompts only for the secrets of the blocks that run', async () => {
    assert.deepEqual(await load(staging, async (name) => `my ${name}`), new Map([['token', 'my token']]));
  });

  it('uses the storage key of earlier releases, and deletes an empty value', async () => {
    await saveSecret(storage, staging, 'token', 'abc');
    assert.deepEqual([...stored], [['eddy.variable ["/shop/.eddy/environments.json","x1","token"]', 'abc']]);
    await saveSecret(storage, staging, 'token', '');
    assert.equal(stored.size, 0);
  });

  it('does not give a secret to another cluster or another project', async () => {
    await saveSecret(storage, staging, 'token', 'abc');
    assert.deepEqual(await load(staging), new Map([['token', 'abc']]));
    assert.equal(await load({ ...staging, cluster: { id: 'x2', name: 'staging' } }), undefined);
    assert.equal(await load({ ...staging, path: '/bank/.eddy/environments.json' }), undefined);
  });
});
