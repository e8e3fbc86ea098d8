/** Tests which values an imported cluster gets from the environment, from other files and from the user. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readCandidates } from '../../../../../src/services/savedClusters/import/configFile.ts';
import {
  type ImportOptions,
  importCandidate,
  locateNote,
} from '../../../../../src/services/savedClusters/import/importCandidate.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

const placeholder = (name: string): string => `\${${name}}`;
const login = (password: string): readonly string[] => [
  'security.protocol=SASL_PLAINTEXT',
  'sasl.mechanism=PLAIN',
  'sasl.username=me',
  `sasl.password=${password}`,
];

describe('importCandidate', () => {
  const directory = temporaryDirectory();

  async function run(lines: readonly string[], options: Partial<ImportOptions> = {}) {
    const file = { name: 'client.properties', text: ['bootstrap.servers=kafka:9092', ...lines].join('\n') };
    const [candidate = assert.fail('no cluster')] = await readCandidates(file);
    const prompts: [string, boolean][] = [];
    const imported = await importCandidate(candidate, file, {
      searchPaths: { directory: directory(), roots: [] },
      environment: undefined,
      getFileKind: async () => undefined,
      async prompt({ name }, isSecret) {
        prompts.push([name, isSecret]);
        return 'typed';
      },
      ...options,
    });
    return { imported, prompts, locations: imported?.notes.map((note) => locateNote(note, candidate)) };
  }

  it('takes a value from the environment without a prompt', async () => {
    const { imported, prompts } = await run(login(placeholder('LOGIN')), { environment: { LOGIN: 'abc' } });
    assert.deepEqual([imported?.secrets.password, prompts], ['abc', []]);
  });

  it('reads the file of a config provider only for a trusted file', async () => {
    await writeFile(join(directory(), 'vault.properties'), 'login=abc');
    const lines = [
      'config.providers=file',
      'config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider',
      ...login(placeholder('file:vault.properties:login')),
    ];
    assert.equal((await run(lines, { environment: {} })).imported?.secrets.password, 'abc');
    assert.equal((await run(lines)).imported?.secrets.password, 'typed');
  });

  it('prompts only for the settings of the connection, and masks secrets', async () => {
    const { prompts } = await run([
      `group.id=${placeholder('GROUP')}`,
      `schema.registry.url=http://${placeholder('HOST')}`,
      ...login(placeholder('LOGIN')),
    ]);
    assert.deepEqual(prompts, [
      ['HOST', false],
      ['LOGIN', true],
    ]);
  });

  it('imports nothing if the user cancels', async () => {
    const { imported } = await run(login(placeholder('LOGIN')), { prompt: async () => undefined });
    assert.equal(imported, undefined);
  });

  it('reports the line of a password that Java would read in another encoding', async () => {
    const { imported, locations } = await run(login('비밀'));
    assert.deepEqual(
      imported?.notes.map(({ kind }) => kind),
      ['odd'],
    );
    assert.deepEqual(locations, ['client.properties:5']);
  });
});
