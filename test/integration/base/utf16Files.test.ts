/** Tests the readers of users' files with UTF-16, which `>` writes in Windows PowerShell. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSmallFile } from '../../../src/base/files/readSmallFile.ts';
import { readClientConfig } from '../../../src/cli/common/clientConfig.ts';
import { readAwsProfiles } from '../../../src/client/auth/awsProfiles.ts';
import { planPortMoves } from '../../../src/services/clusters/embedded/planPortMoves.ts';
import { temporaryDirectory } from '../../unit/cluster/server/storage/temporaryDirectory.ts';

describe('a UTF-16 file from PowerShell', () => {
  const directory = temporaryDirectory();

  function write(name: string, text: string): string {
    const path = join(directory(), name);
    writeFileSync(path, `\uFEFF${text}`, 'utf16le');
    return path;
  }

  it('is read by --config, as properties and as PEM', async () => {
    const ca = '-----BEGIN CERTIFICATE-----\r\n';
    write('ca.pem', ca);
    const path = write('client.properties', 'security.protocol=SSL\r\nssl.truststore.location=ca.pem\r\n');
    assert.deepEqual((await readClientConfig(path, ['a:1'], assert.fail)).security, { tls: { ca } });
  });

  it('is read by token --key', () => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const key = write('key.pem', String(privateKey.export({ type: 'pkcs8', format: 'pem' })));
    const args = [join(import.meta.dirname, '../../../src/cli/cli.ts'), 'token', '--user', 'a', '--key', key];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    assert.match(stdout, /^[\w-]+\.[\w-]+\.[\w-]+\n$/, stderr);
  });

  it('is read as AWS profiles', async () => {
    const profiles = await readAwsProfiles({
      AWS_CONFIG_FILE: write('config', '[default]\r\nregion = ap-northeast-2\r\n'),
      AWS_SHARED_CREDENTIALS_FILE: write('credentials', ''),
    });
    assert.equal(profiles.get('default')?.get('region'), 'ap-northeast-2');
  });

  it('is searched for ports and client IDs', async () => {
    const path = write('.env', 'API_PORT=8081\r\n');
    assert.equal((await planPortMoves([directory()], [8081])).get(8081)?.path, path);
    assert.equal(await readSmallFile(path), 'API_PORT=8081\r\n');
  });
});
