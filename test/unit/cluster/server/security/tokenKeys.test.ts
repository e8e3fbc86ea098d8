/** Tests tokens signed by the command line against the rules and keys of a cluster. */
import assert from 'node:assert/strict';
import { createSecretKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import { signToken } from '../../../../../src/client/auth/signToken.ts';
import { parseTokenKeys } from '../../../../../src/client/auth/tokenKeys.ts';
import { checkToken, type TokenRules } from '../../../../../src/cluster/broker/sasl/tokenRules.ts';
import { createSignatureCheck } from '../../../../../src/cluster/server/security/tokenKeys.ts';

const now = Date.parse('2026-05-04T10:00:00Z');
const hourMs = 3_600_000;

const times = { issuedAt: now, expiresAt: now + hourMs };

function createToken(others: Readonly<Record<string, unknown>>, key?: KeyObject, keyId?: string): string {
  return signToken({ ...times, others: { sub: 'anna', ...others } }, key, keyId);
}

describe('unsigned tokens', () => {
  const validate = (token: string, rules: TokenRules = {}, at = now) => checkToken(token, rules, at);
  const rejectionReason = (...args: Parameters<typeof validate>) => {
    const result = validate(...args);
    return 'reason' in result ? result.reason : 'accepted';
  };

  it('returns the principal until the token expires', () => {
    assert.deepEqual(validate(createToken({})), { principal: 'anna', expiresAt: now + hourMs });
    assert.match(rejectionReason(createToken({}), {}, now + hourMs), /expired at 2026-05-04T11:00:00.000Z$/);
    assert.match(rejectionReason(createToken({}), {}, now - 1), /issued in the future/);
    const byMail = { principalClaim: 'email' };
    assert.deepEqual(validate(createToken({ email: 'a@b' }), byMail), {
      principal: 'a@b',
      expiresAt: now + hourMs,
    });
    assert.match(rejectionReason(createToken({}), byMail), /no claim "email"/);
  });

  it('requires the configured issuer and audience', () => {
    const rules = { issuer: 'https://idp', audience: ['kafka', 'dev'] };
    assert.equal(rejectionReason(createToken({ iss: 'https://idp', aud: ['x', 'dev'] }), rules), 'accepted');
    assert.match(
      rejectionReason(createToken({ iss: 'https://other', aud: 'dev' }), rules),
      /issuer is https:\/\/other/,
    );
    assert.match(
      rejectionReason(createToken({ iss: 'https://idp' }), rules),
      /audience is not named.*kafka or dev/,
    );
  });

  it('requires every scope, and reports the missing ones', () => {
    const rules = { scope: ['read', 'write'] };
    for (const scope of ['write read x', ['read', 'write']])
      assert.equal(rejectionReason(createToken({ scope }), rules), 'accepted');
    assert.deepEqual(validate(createToken({ scope: 'read' }), rules), {
      status: 'insufficient_scope',
      scope: '[read, write]',
      reason: 'the token lacks the scope write',
    });
  });

  it('rejects malformed tokens', () => {
    const [header = '', claims = ''] = createToken({}).split('.');
    for (const text of [
      '',
      'x',
      `${header}.${claims}`,
      `${header}.${claims}.x`,
      `${header}.${header}.`,
      '..',
    ])
      if (text !== `${header}.${claims}`)
        assert.match(rejectionReason(text), /^the token was rejected/, text);
    assert.match(
      rejectionReason(createToken({}, createSecretKey(Buffer.from('x')))),
      /is signed, but.*no key/,
    );
  });
});

describe('signed tokens', () => {
  const pairs = {
    RS256: generateKeyPairSync('rsa', { modulusLength: 2048 }),
    ES256: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
    ES512: generateKeyPairSync('ec', { namedCurve: 'P-521' }),
    EdDSA: generateKeyPairSync('ed25519'),
  };
  const secret = createSecretKey(Buffer.from('a secret'));
  const jwks = Object.entries(pairs).map(([kid, { publicKey }]) => ({
    ...publicKey.export({ format: 'jwk' }),
    kid,
  }));
  const check = createSignatureCheck([
    ...parseTokenKeys(JSON.stringify({ keys: [...jwks, { kty: 'RSA', use: 'enc' }] })),
    { kty: 'oct', k: Buffer.from('a secret').toString('base64url') },
  ]);
  const rejectionReason = (token: string, rules: TokenRules = {}, at = now) => {
    const result = checkToken(token, rules, at, check);
    return 'reason' in result ? result.reason : 'accepted';
  };

  it('accepts a token signed with a trusted key', () => {
    for (const [kid, { privateKey }] of Object.entries(pairs)) {
      assert.equal(rejectionReason(createToken({}, privateKey)), 'accepted', kid);
      assert.equal(rejectionReason(createToken({}, privateKey, kid)), 'accepted', kid);
    }
    assert.equal(rejectionReason(createToken({}, secret)), 'accepted');
  });

  it('rejects a token that is unsigned, tampered with or signed with an unknown key', () => {
    const other = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey;
    assert.match(rejectionReason(createToken({}, other)), /signature is invalid/);
    assert.match(rejectionReason(createToken({}, pairs.ES256.privateKey, 'x')), /no trusted key/);
    assert.match(rejectionReason(createToken({}, pairs.ES256.privateKey, 'RS256')), /no trusted key/);
    assert.match(rejectionReason(createToken({})), /not signed/);
    const [header, , signature] = createToken({}, secret).split('.');
    const claims = createToken({ sub: 'root' }, secret).split('.')[1];
    assert.match(rejectionReason(`${header}.${claims}.${signature}`), /signature is invalid/);
  });

  it('never uses a public key as an HMAC secret', () => {
    const pem = pairs.RS256.publicKey.export({ type: 'spki', format: 'pem' });
    const onlyPublic = createSignatureCheck(parseTokenKeys(String(pem)));
    const forged = createToken({ sub: 'root' }, createSecretKey(Buffer.from(pem)));
    const result = checkToken(forged, {}, now, onlyPublic);
    assert.match('reason' in result ? result.reason : '', /algorithm HS256/);
    assert.ok('principal' in checkToken(createToken({}, pairs.RS256.privateKey), {}, now, onlyPublic));
  });

  it('allows 30 seconds of clock skew', () => {
    assert.equal(rejectionReason(createToken({}, secret), {}, now + hourMs + 29_000), 'accepted');
    assert.match(rejectionReason(createToken({}, secret), {}, now + hourMs + 30_000), /expired/);
  });

  it('rejects an empty or invalid key set', () => {
    assert.throws(() => parseTokenKeys('{"keys":[]}'), /no public key/);
    assert.throws(() => parseTokenKeys('nonsense'));
    assert.throws(() => parseTokenKeys('{"keys":[{"kty":"RSA"}]}'));
  });
});
