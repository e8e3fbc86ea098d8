/**
 * Validates the claims of a JSON Web Token (RFC 7519). If no keys for signature verification are configured,
 * the rules are those of Kafka's OAuthBearerUnsecuredValidatorCallbackHandler. Otherwise they are those of
 * Kafka's BrokerJwtValidator. The caller provides the signature check, so this file does not depend on a
 * crypto library.
 */

import { isObject } from '../../../base/json/isObject.ts';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import type { TokenValidationResult } from './oauthBearer.ts';

export interface TokenRules {
  /** `sasl.oauthbearer.expected.issuer` */
  readonly issuer?: string;
  /** `sasl.oauthbearer.expected.audience`. The token must contain at least one of these audiences. */
  readonly audience?: readonly string[];
  /** `unsecuredValidatorRequiredScope`. The token must contain all of these scopes. */
  readonly scope?: readonly string[];
  /** `sasl.oauthbearer.sub.claim.name`. Defaults to `sub`. */
  readonly principalClaim?: string;
  /** `sasl.oauthbearer.scope.claim.name`. Defaults to `scope`. */
  readonly scopeClaim?: string;
}

/** The parts of a token that are needed to verify its signature. */
export interface SignedParts {
  readonly header: Claims;
  /** The text that the signature covers. */
  readonly signed: string;
  readonly signature: Buffer;
}

/** Returns the reason why a signature is invalid, or undefined if it is valid. */
export type CheckSignature = (parts: SignedParts) => string | undefined;

export type Claims = Readonly<Record<string, unknown>>;

/**
 * `sasl.oauthbearer.clock.skew.seconds`. Applies only to signed tokens, because they may be issued by a
 * machine with a different clock.
 */
const clockSkewMs = 30_000;

/** @param checkSignature if omitted, only unsigned tokens are accepted */
export function checkToken(
  token: string,
  rules: TokenRules,
  now: number,
  checkSignature?: CheckSignature,
): TokenValidationResult {
  const [head = '', body = '', signature = '', ...extra] = token.split('.');
  const [header, claims] = [decodeJsonPart(head), decodeJsonPart(body)];
  if (header === undefined || claims === undefined || extra.length > 0)
    return invalid('it is not a JSON Web Token');
  const isUnsecured = header.alg === 'none' && signature === '';
  if (checkSignature === undefined) {
    if (!isUnsecured) return invalid('it is signed, but this cluster has no key to verify signatures');
    return checkClaims(claims, rules, now);
  }
  if (isUnsecured) return invalid('it is not signed');
  const parts = { header, signed: `${head}.${body}`, signature: Buffer.from(signature, 'base64url') };
  const signatureError = checkSignature(parts);
  if (signatureError !== undefined) return invalid(signatureError);
  if (asNumber(claims.iat) === undefined) return invalid('it has no issue time (iat)');
  return checkClaims(claims, rules, now, clockSkewMs);
}

function checkClaims(claims: Claims, rules: TokenRules, now: number, skewMs = 0): TokenValidationResult {
  const { issuer, audience, scope = [], principalClaim = 'sub', scopeClaim = 'scope' } = rules;
  const [expiresAtSeconds, issuedAtSeconds, notBeforeSeconds] = [claims.exp, claims.iat, claims.nbf].map(
    asNumber,
  );
  if (expiresAtSeconds === undefined) return invalid('it has no expiration time (exp)');
  const principal = claims[principalClaim];
  if (typeof principal !== 'string' || principal.trim() === '')
    return invalid(`it has no claim "${principalClaim}", which names the user`);
  if (now - skewMs >= expiresAtSeconds * 1_000)
    return invalid(`it expired at ${formatTime(expiresAtSeconds)}`);
  if ((issuedAtSeconds ?? 0) * 1_000 > now + skewMs) return invalid('it was issued in the future (iat)');
  if (issuedAtSeconds !== undefined && expiresAtSeconds <= issuedAtSeconds)
    return invalid('it expired before it was issued');
  if ((notBeforeSeconds ?? 0) * 1_000 > now + skewMs) return invalid('it is not valid yet (nbf)');
  if (issuer !== undefined && claims.iss !== issuer)
    return invalid(`its issuer is ${formatClaim(claims.iss)}, not ${issuer}`);
  if (audience !== undefined && !audience.some((value) => asStringList(claims.aud).includes(value)))
    return invalid(`its audience is ${formatClaim(claims.aud)}, not ${audience.join(' or ')}`);
  const scopes = asStringList(claims[scopeClaim]).flatMap((value) => value.split(/\s+/));
  const missing = scope.filter((value) => !scopes.includes(value));
  if (missing.length > 0) {
    const reason = `the token lacks the scope ${missing.join(', ')}`;
    return { status: 'insufficient_scope', scope: `[${scope.join(', ')}]`, reason };
  }
  return { principal: principal.trim(), expiresAt: Math.round(expiresAtSeconds * 1_000) };
}

function invalid(reason: string): TokenValidationResult {
  return { status: 'invalid_token', reason: `the token was rejected: ${reason}` };
}

function decodeJsonPart(text: string): Claims | undefined {
  const value = tryParseJson(Buffer.from(text, 'base64url').toString());
  return isObject(value) ? value : undefined;
}

function asNumber(claim: unknown): number | undefined {
  return typeof claim === 'number' ? claim : undefined;
}

/** Reads a claim that is either a string or an array of strings. */
function asStringList(claim: unknown): readonly string[] {
  return [claim].flat().filter((value) => typeof value === 'string');
}

function formatClaim(claim: unknown): string {
  return asStringList(claim).join(', ') || 'not named';
}

function formatTime(seconds: number): string {
  const milliseconds = seconds * 1_000;
  return Math.abs(milliseconds) <= 8.64e15 ? new Date(milliseconds).toISOString() : String(seconds);
}
