/** Tests the parser, the reader and the formatter of `.eddy/cluster.json`. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatClusterFile } from '../../../../src/services/project/formatClusterFile.ts';
import {
  ClusterFileError,
  findClusterFile,
  loadClusterFile,
} from '../../../../src/services/project/loadClusterFile.ts';
import { parseClusterFile } from '../../../../src/services/project/parseClusterFile.ts';
import { requireFeature } from '../../../requireFeature.ts';
import { completeClusterFile, invalidClusterFiles } from './clusterFileSamples.ts';

describe('parseClusterFile', () => {
  const listProblems = (text: string) =>
    parseClusterFile(text).problems.map(({ line, message }) => `${line}: ${message}`);

  it('accepts comments, trailing commas and an empty file', () => {
    assert.deepEqual(parseClusterFile('// a\n{ "$schema": "x", "brokers": 1, }').content, { brokers: 1 });
    assert.deepEqual(parseClusterFile('').content, {});
  });

  it('keeps the digits of a 64-bit config value', () => {
    const { content } = parseClusterFile('{ "configs": { "log.roll.ms": 9223372036854775807 } }');
    assert.deepEqual(content?.configs, { 'log.roll.ms': '9223372036854775807' });
  });

  for (const [content, message] of invalidClusterFiles) {
    it(`rejects ${JSON.stringify(content)}`, () => {
      const { problems } = parseClusterFile(JSON.stringify(content));
      assert.equal(problems.length, 1);
      assert.match(problems[0]?.message ?? '', message);
    });
  }

  it('limits the partitions of all topics together, including the default counts', () => {
    const topics = Object.fromEntries(
      Array.from({ length: 100 }, (_, index) => [`t${index}`, { partitions: 10_000 }]),
    );
    assert.deepEqual(listProblems(JSON.stringify({ brokers: 1, topics })), []);
    assert.match(listProblems(JSON.stringify({ topics })).join(), / 3000000 replicas /);
    assert.match(
      listProblems(JSON.stringify({ topics: { ...topics, f: {} } })).join(),
      /^1: .* 1000003 .* 1000000/,
    );
    const defaults = { configs: { 'num.partitions': 505_000 }, topics: { a: {}, b: {} } };
    assert.match(listProblems(JSON.stringify(defaults)).join(), / 1010000 /);
  });

  it('reports syntax errors, repeated keys and contradictions with their lines', () => {
    assert.match(listProblems('{\n"brokers": 1\n"port": 2 }').join(), /^[23]: /);
    assert.deepEqual(listProblems('{ "port": 1,\n"port": 2 }'), [
      '2: "port" is set twice. Remove one of them.',
    ]);
    const conflicts = listProblems(
      '{ "brokers": 1, "topics": { "a": { "replicationFactor": 3 } },\n"schemaRegistry": false, "schemas": { "a": "b" } }',
    );
    assert.match(conflicts.join('\n'), /^1: The replication factor is 3.*\n2: "schemas" needs the registry/);
  });
});

describe('formatClusterFile', () => {
  it('writes a text that the parser reads back', () => {
    const text = formatClusterFile(completeClusterFile, ['one\ntwo']);
    assert.deepEqual(parseClusterFile(text).content, completeClusterFile);
  });

  it('writes the comments first, and one line for each topic', () => {
    assert.equal(
      formatClusterFile({ topics: { a: { partitions: 1 }, b: {} }, seed: ['a.kafka'] }, ['Note']),
      '// Note\n{\n  "topics": {\n    "a": { "partitions": 1 },\n    "b": {}\n  },\n  "seed": ["a.kafka"]\n}\n',
    );
  });
});

describe('loadClusterFile', () => {
  let [folder, root, path] = ['', '', ''];

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-project-'));
    root = join(folder, 'shop');
    path = join(root, '.eddy', 'cluster.json');
    await mkdir(join(root, '.eddy'), { recursive: true });
    await writeFile(join(root, 'seed.kafka'), '');
  });
  afterEach(() => rm(folder, { recursive: true }));

  it('finds the nearest file, and resolves paths from the folder that contains .eddy', async () => {
    await writeFile(path, '{ "seed": ["seed.kafka"] }');
    assert.equal(await findClusterFile(join(root, 'src', 'main')), path);
    assert.deepEqual(await loadClusterFile(path), { path, root, content: { seed: ['seed.kafka'] } });
  });

  it('rejects missing files, folders and files outside the project', async () => {
    await writeFile(join(folder, 'other.kafka'), '');
    await writeFile(path, '{ "schemas": { "a": "a.avsc" }, "seed": [\n".eddy",\n"../other.kafka"] }');
    await assert.rejects(loadClusterFile(path), {
      name: 'ClusterFileError',
      message: /:1: a.avsc does not exist.*\n.*:2: .eddy is not a file.*\n.*:3: .* is outside/,
    });
  });

  it('rejects a file that a link leads to outside the project', async function () {
    requireFeature(this, 'folderLinks');
    await writeFile(join(folder, 'other.kafka'), '');
    await symlink(folder, join(root, 'link'), 'junction');
    await writeFile(path, '{ "seed": [\n"link/other.kafka"] }');
    await assert.rejects(loadClusterFile(path), { name: 'ClusterFileError', message: /:2: .* is outside/ });
  });

  for (const name of ['cluster.yaml', 'cluster.yml', 'cluster.jsonc', 'clusters.json', 'cluster.json.txt']) {
    it(`reports that it ignores ${name}`, async () => {
      for (const file of [name, 'cluster.ci.json', 'schemas.json'])
        await writeFile(join(root, '.eddy', file), '');
      const warnings: string[] = [];
      const find = () => findClusterFile(join(root, 'src'), (warning) => warnings.push(warning));
      assert.equal(await find(), undefined);
      await assert.rejects(loadClusterFile(path), ({ message }: Error) => message.includes(name));
      await writeFile(path, '');
      assert.equal(await find(), path);
      assert.equal(warnings.length, 2);
      for (const warning of warnings)
        assert.ok(warning.startsWith(`${join(root, '.eddy', name)} is ignored`));
    });
  }

  it('rejects a file that does not exist', async () => {
    await assert.rejects(loadClusterFile(path), ClusterFileError);
  });
});
