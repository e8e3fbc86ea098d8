/** Tests the names of the client certificates' files. */
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { sanitizeSecuritySettings } from '../../../../../src/services/clusters/embedded/embeddedSecurity.ts';
import { KeyStore } from '../../../../../src/services/clusters/embedded/keyStore.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';

describe('KeyStore', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();

  it('gives each user a certificate on a case-insensitive disk with a virus scanner', async () => {
    fileSystem.ignoreCase(directory());
    fileSystem.fail('rename', /\.tmp$/, 'EPERM', 2);
    const users = ['Anna', 'anna', 'aux'];
    const store = new KeyStore({ get: async () => undefined, store: async () => {} }, directory());
    await store.loadKeys(sanitizeSecuritySettings({ protocol: 'SSL', clientCertificates: true, users }));
    for (const user of users)
      assert.equal(new X509Certificate(readFileSync(store.clientFile(user))).subject, `CN=${user}`);
    assert.equal(basename(store.clientFile('Anna')), 'Anna.pem');
  });
});
