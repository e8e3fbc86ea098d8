// Some Linux distributions build Node without full ICU. Its `TextDecoder` then supports only Unicode.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

const dist = join(import.meta.dirname, '../../dist');
const limitTextDecoder = `globalThis.TextDecoder = class extends TextDecoder {
  constructor(label = 'utf-8', options) {
    if (!label.startsWith('utf')) throw new RangeError('Unsupported encoding: ' + label);
    super(label, options);
  }
};`;

function runNode(...args: readonly string[]): string {
  const preload = `--import=data:text/javascript,${encodeURIComponent(limitTextDecoder)}`;
  return execFileSync(process.execPath, [preload, ...args], { cwd: dist, encoding: 'utf8' });
}

describe('the bundles in a Node without full ICU', () => {
  it('start the command line', () => {
    assert.match(runNode('cli.cjs', '--version'), /\d+\.\d+\.\d+/);
  });

  it('detect EUC-KR', () => {
    const bytes = "Buffer.from('bcadbfef20bacebbea20c1d6b9ae', 'hex')";
    const script = `require('./encodingDetector.cjs').detect(${bytes}, { detectEncodings: ['CP949', 'GB18030', 'Windows-1252'] }).encoding`;
    assert.equal(runNode('--print', script).trim(), 'CP949');
  });

  it('decode EUC-KR', () => {
    const script = "require('./encodings.cjs').decode(Buffer.from('c1d6b9ae', 'hex'), 'euckr')";
    assert.equal(runNode('--print', script).trim(), '주문');
  });
});
