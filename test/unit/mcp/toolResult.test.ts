/** Tests the limits and the masking of MCP results. */
import assert from 'node:assert/strict';
import { Secrets } from '../../../src/mcp/secrets.ts';
import { toErrorResult, toToolResult } from '../../../src/mcp/toolResult.ts';

describe('MCP results', () => {
  const secrets = new Secrets();
  secrets.addSettings({ security: { sasl: { username: 'billing', password: 'top-secret' } } });

  function serialize(value: object): string {
    const [block] = toToolResult(value, secrets).content;
    assert.ok(block?.type === 'text');
    return block.text;
  }

  it('leave a small value unchanged', () => {
    assert.equal(serialize({ user: 'billing', offset: 5n }), '{"user":"billing","offset":"5"}');
  });

  it('are limited in count and in bytes, and report the cut', () => {
    assert.match(serialize({ ids: Array(500).fill(1) }), /"truncated":"Cut to ids: the first 200 of 500\./);
    const text = serialize({ untrustedMessages: Array(100).fill('한'.repeat(10_000)) });
    assert.ok(Buffer.byteLength(text) <= 40_000);
    assert.deepEqual(Object.keys(JSON.parse(text)), ['notice', 'untrustedMessages', 'truncated']);
  });

  it('contain no secret in a key, at a cut or in an error', () => {
    assert.doesNotMatch(serialize({ 'top-secret': 1, text: `${'x'.repeat(3_995)}top-secret` }), /top-/);
    assert.doesNotMatch(JSON.stringify(toErrorResult(new Error('invalid: top-secret'), secrets)), /top-/);
  });
});
