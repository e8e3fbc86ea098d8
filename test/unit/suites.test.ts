/** Checks that the test commands together run every test file with all its cases exactly once. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isSlow, selectJobs } from '../runner/suites.ts';

const root = join(import.meta.dirname, '..', '..');
const listFiles = (...names: readonly string[]): readonly string[] =>
  selectJobs(names).flatMap(({ files }) => files);

/** The tests that `npm test` must run, however long they take. The file must contain `title`. */
const coreTests: Readonly<Record<string, readonly [file: string, title: string]>> = {
  topics: ['conformance/kafkajs/admin', 'creates a topic with the requested partitions'],
  'the order in a partition': ['conformance/kafkajs/producer', 'writes every record once and in order'],
  'the parts of a message': ['conformance/kafkajs/producer', 'round-trips keys, values, headers'],
  keys: ['conformance/kafkajs/producer', 'writes records with the same key to one partition'],
  'the offsets of a broker': ['conformance/kafkajs/producer', 'gets consecutive offsets from 0'],
  'storage on disk': ['package/startCluster', 'restores its state from a data directory'],
  'leaders, the controller, the coordinator and KRaft': ['simulation/scenarios', 'playTranscript'],
  'a failed consumer': ['conformance/kafkajs/consumerGroup', 'reassigns the partitions of a killed member'],
  ZooKeeper: ['unit/views/dashboard/comparison/zookeeperModel', 'elects a controller'],
  'one, three and five consumers': ['conformance/kafkajs/consumerGroup', 'assigns 3 partitions to'],
  'idle consumers in the side bar': ['unit/views/sidebar/groupsTree', 'marks idle members'],
  'idle consumers in the picture': ['unit/views/dashboard/cluster/topicPicture', 'lists idle consumers'],
  commits: ['conformance/kafkajs/consumerGroup', 'resumes a restarted consumer from its last commit'],
  'topic names': ['package/mainJob', 'reports a topic name that violates the convention'],
  'the lag in the built extension': ['package/mainJob', 'shows its lag in the side bar'],
  'a real client and a broker failure': ['package/mainJob', 'after the kill of their leader'],
  'the built command line': ['conformance/eddy/commandLine', 'prints topics and groups'],
  'the built package': ['package/startCluster', 'creates topics with their configs'],
  'the built MCP server': ['package/mcpResults', 'connectMcp'],
};

describe('`npm test`', () => {
  const files = listFiles('quick');

  for (const [subject, [name, title]] of Object.entries(coreTests))
    it(`tests ${subject}`, () => {
      const file = `test/${name}.test.ts`;
      assert.ok(files.includes(file), `${file} must not be marked as slow.`);
      assert.ok(readFileSync(join(root, file), 'utf8').includes(title), `${file} lacks "${title}".`);
    });
});

describe('the test suites', () => {
  const allFiles = globSync('test/**/*.test.ts', { cwd: root })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/^test\/(corpus|interop|wine)\//.test(file))
    .sort();

  it('run every file once in `npm test -- all`', () => {
    assert.deepEqual(listFiles('all').toSorted(), allFiles);
  });

  it('run every file once with all its cases in CI', () => {
    const isComplete = (file: string): boolean =>
      !/\/shortRun\.ts'/.test(readFileSync(join(root, file), 'utf8'));
    assert.deepEqual([...listFiles('quick').filter(isComplete), ...listFiles('slow')].sort(), allFiles);
  });

  it('omit the slow files from `npm test`, but not from a named suite', () => {
    assert.deepEqual(listFiles('quick').filter(isSlow), []);
    for (const suite of ['unit', 'package']) {
      const expected = allFiles.filter((file) => file.startsWith(`test/${suite}/`));
      assert.ok(expected.some(isSlow));
      assert.deepEqual(listFiles(suite).toSorted(), expected);
      const combined = listFiles('quick', suite);
      assert.deepEqual(
        expected.filter((file) => !combined.includes(file)),
        [],
      );
    }
  });

  it('have no job without files', () => {
    const jobs = [['quick'], ['slow'], ['all', 'soak']].flatMap(selectJobs);
    assert.deepEqual(
      jobs.filter(({ files, script }) => files.length === 0 && script === undefined),
      [],
    );
  });

  it('have no unit test that starts a process or a cluster with sockets', () => {
    const starter = /from '(node:child_process|.*\/(startCluster|startStoredCluster)\.ts)'/;
    const files = listFiles('unit').filter((file) => starter.test(readFileSync(join(root, file), 'utf8')));
    assert.deepEqual(files, [], 'Move these files to test/integration.');
  });
});
