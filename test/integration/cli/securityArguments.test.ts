/** Tests that `--tls` handles the certificate file formats of different operating systems. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseSecurity } from '../../../src/cli/broker/securityArguments.ts';

describe('--tls', () => {
  let directory: string;
  const tempPath = (name: string): string => join(directory, name);

  before(() => {
    directory = mkdtempSync(join(tmpdir(), 'eddy-pem-'));
    const files = ['-keyout', tempPath('key.pem'), '-out', tempPath('cert.pem')];
    const requestArgs = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
    execFileSync('openssl', [...requestArgs, ...files, '-subj', '/CN=localhost'], { stdio: 'ignore' });
  });

  after(() => rmSync(directory, { recursive: true, force: true }));

  it('reads PEM files saved by PowerShell or Notepad', () => {
    const [cert, key] = [
      readFileSync(tempPath('cert.pem'), 'utf8'),
      readFileSync(tempPath('key.pem'), 'utf8'),
    ];
    writeFileSync(tempPath('utf16.pem'), `\uFEFF${cert.replaceAll('\n', '\r\n')}`, 'utf16le');
    writeFileSync(tempPath('mark.pem'), `\uFEFF${key}`);
    assert.deepEqual(parseSecurity({ tls: `${tempPath('utf16.pem')},${tempPath('mark.pem')}` }), {
      tls: { cert: cert.replaceAll('\n', '\r\n'), key },
    });
  });

  it('rejects a certificate in DER format', () => {
    execFileSync('openssl', [
      'x509',
      '-in',
      tempPath('cert.pem'),
      '-outform',
      'DER',
      '-out',
      tempPath('cert.der'),
    ]);
    assert.throws(
      () => parseSecurity({ tls: `${tempPath('cert.der')},${tempPath('key.pem')}` }),
      /--tls: .*cert\.der is not in PEM format/,
    );
  });
});
