/** Tests resolving the file paths in an imported configuration. */
import assert from 'node:assert/strict';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ImportedCluster } from '../../../../../src/services/savedClusters/import/clientProperties.ts';
import { locateFiles } from '../../../../../src/services/savedClusters/import/locateFiles.ts';

const root = join('/', 'work', 'shop');
const directory = join(root, 'config');

function clusterWithFiles(caFile: string, keyFile?: string): ImportedCluster {
  const files = { caFile, ...(keyFile === undefined ? {} : { certFile: keyFile, keyFile }) };
  return { connection: { bootstrapServers: ['a:1'], protocol: 'SSL', ...files }, secrets: {}, notes: [] };
}

async function locate(cluster: ImportedCluster, ...existingPaths: readonly string[]) {
  const getFileKind = async (path: string) =>
    existingPaths.includes(path) ? 'file' : existingPaths.includes(`${path}/`) ? 'folder' : undefined;
  const { connection, notes } = await locateFiles(cluster, { directory, roots: [root] }, getFileKind);
  return [connection.caFile, notes];
}

describe('locateFiles', () => {
  it('resolves a path relative to the config file or the workspace', async () => {
    const sibling = join(directory, 'ca.pem');
    assert.deepEqual(await locate(clusterWithFiles('ca.pem'), sibling), [sibling, []]);
    const inWorkspace = join(root, 'certs', 'ca.pem');
    assert.deepEqual(await locate(clusterWithFiles('file:certs/ca.pem'), inWorkspace), [inWorkspace, []]);
  });

  it('resolves a classpath: path', async () => {
    const resource = join(root, 'src', 'main', 'resources', 'certs', 'ca.pem');
    assert.deepEqual(await locate(clusterWithFiles('classpath:certs/ca.pem'), resource), [resource, []]);
    assert.deepEqual(await locate(clusterWithFiles('classpath:/certs/ca.pem'), resource), [resource, []]);
  });

  it('keeps an absolute path and reports a missing file once', async () => {
    const absolute = resolve('/etc/ca.pem');
    assert.deepEqual(await locate(clusterWithFiles(absolute), absolute), [absolute, []]);
    assert.deepEqual(await locate(clusterWithFiles(absolute)), [
      absolute,
      [{ kind: 'missingFile', file: absolute }],
    ]);
    const url = pathToFileURL(absolute).href;
    assert.deepEqual(await locate(clusterWithFiles(url), absolute), [absolute, []]);
    const broken = await locate(clusterWithFiles('file://elsewhere/%zz'));
    assert.deepEqual(broken[1], [{ kind: 'missingFile', file: 'file://elsewhere/%zz' }]);
    const [, notes] = await locate(clusterWithFiles(absolute, 'client.pem'), absolute);
    assert.deepEqual(notes, [{ kind: 'missingFile', file: 'client.pem' }]);
  });

  it('reports and omits a CA directory', async () => {
    const folder = join('/', 'etc', 'ssl', 'certs');
    const [caFile, notes] = await locate(clusterWithFiles(folder), `${folder}/`);
    assert.deepEqual([caFile, notes], [undefined, [{ kind: 'authorities', text: folder }]]);
  });
});
