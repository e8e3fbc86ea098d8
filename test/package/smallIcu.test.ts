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

  it('decode EUC-KR', () => {
    const script = "require('./encodings.cjs').decode(Buffer.from('c1d6b9ae', 'hex'), 'euckr')";
    assert.equal(runNode('--print', script).trim(), '주문');
  });

  it('decode the encodings with extra tables, and UTF-7', () => {
    const cases = JSON.stringify([
      ['gb18030', '😀'],
      ['big5hkscs', '嘅'],
      ['utf7', 'é'.repeat(200)],
    ]);
    const script = `const { encode, decode } = require('./encodings.cjs');
      ${cases}.every(([name, text]) => decode(encode(text, name), name) === text)`;
    assert.equal(runNode('--print', script).trim(), 'true');
  });
});
