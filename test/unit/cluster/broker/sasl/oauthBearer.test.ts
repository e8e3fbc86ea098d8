/** Tests the messages and errors of SASL/OAUTHBEARER. */
import assert from 'node:assert/strict';
import { Authenticator } from '../../../../../src/cluster/broker/sasl/authenticator.ts';
import { SaslFailure } from '../../../../../src/cluster/broker/sasl/mechanism.ts';
import { oauthBearerMechanism } from '../../../../../src/cluster/broker/sasl/oauthBearer.ts';

const mechanism = oauthBearerMechanism((token) =>
  token === 'good'
    ? { principal: 'anna', expiresAt: 10_000 }
    : { status: 'insufficient_scope', scope: '[a, b]', reason: 'the token lacks the scope a' },
);

describe('OAUTHBEARER', () => {
  const evaluateFirst = (text: string) => mechanism.start().evaluate(Buffer.from(text), 0);

  it('accepts a token with extensions, an authorization ID or a scheme in any case', () => {
    for (const text of [
      'n,,\x01auth=Bearer good\x01\x01',
      'n,a=anna,\x01auth=bearer  good\x01\x01',
      'n,,\x01traceId=1 2\x01auth=BEARER good\x01logicalCluster=x\x01\x01',
    ])
      assert.deepEqual(evaluateFirst(text), {
        challenge: Buffer.alloc(0),
        principal: 'anna',
        expiresAt: 10_000,
      });
  });

  it('rejects a malformed message with a generic error', () => {
    for (const text of [
      '',
      '\x01',
      'n,,\x01\x01',
      'n,,\x01auth=Bearer good\x01',
      'n,,\x01auth=Bearer good',
      'n,,auth=Bearer good\x01\x01',
      'n,,\x01auth=Basic good\x01\x01',
      'n,,\x01auth=Bearer \x01\x01',
      'n,,\x01auth=Bearer good\x01trace1=x\x01\x01',
      'y,,\x01auth=Bearer good\x01\x01',
    ])
      assert.throws(() => evaluateFirst(text), /invalid credentials with SASL mechanism OAUTHBEARER$/, text);
    assert.throws(
      () => evaluateFirst('n,a=you,\x01auth=Bearer good\x01\x01'),
      /authorization id \(you\).*\(anna\)/,
    );
  });

  it('sends a JSON error for a rejected token, and fails after the client acknowledges it', () => {
    const exchange = mechanism.start();
    const errorJson = '{"status":"insufficient_scope", "scope":"[a, b]"}';
    const step = exchange.evaluate(Buffer.from('n,,\x01auth=Bearer bad\x01\x01'), 0);
    assert.deepEqual([step.challenge.toString(), step.principal], [errorJson, undefined]);
    assert.throws(
      () => exchange.evaluate(Buffer.from('\x01'), 0),
      (error) =>
        error instanceof SaslFailure &&
        error.message === errorJson &&
        error.reason === 'the token lacks the scope a',
    );
  });

  it("limits the session to the token's lifetime and allows reauthentication", () => {
    const authenticator = new Authenticator({ mechanisms: [mechanism], maxReauthMs: 0 });
    const authenticate = (now: number) =>
      authenticator.authenticate(Buffer.from('n,,\x01auth=Bearer good\x01\x01'), now);
    authenticator.handshake('OAUTHBEARER', 1);
    assert.equal(authenticate(4_000).sessionLifetimeMs, 6_000);
    assert.deepEqual([authenticator.allows(0, 9_999), authenticator.allows(0, 10_000)], [true, false]);
    assert.equal(authenticator.handshake('OAUTHBEARER', 1).errorCode, 0);
    assert.equal(authenticate(9_000).sessionLifetimeMs, 1_000);
    const shorter = new Authenticator({ mechanisms: [mechanism], maxReauthMs: 500 });
    shorter.handshake('OAUTHBEARER', 1);
    const response = shorter.authenticate(Buffer.from('n,,\x01auth=Bearer good\x01\x01'), 4_000);
    assert.equal(response.sessionLifetimeMs, 500);
  });
});
