/**
 * What the claims of a JSON Web Token must say (RFC 7519). Without keys the rules are those of Kafka's
 * OAuthBearerUnsecuredValidatorCallbackHandler, with keys those of its BrokerJwtValidator. Pure: who has
 * signed is the host's to find out.
 */
import type { TokenValidationResult } from './oauthBearer.ts';

export interface TokenRules {
  /** `sasl.oauthbearer.expected.issuer` */
  readonly issuer?: string;
  /** `sasl.oauthbearer.expected.audience`: one of them is enough. */
  readonly audience?: readonly string[];
  /** `unsecuredValidatorRequiredScope`: all of them are needed. */
  readonly scope?: readonly string[];
  /** `sasl.oauthbearer.sub.claim.name`: `sub` when left out. */
  readonly principalClaim?: string;
  /** `sasl.oauthbearer.scope.claim.name`: `scope` when left out. */
  readonly scopeClaim?: string;
}

/** A token in its three parts. */
export interface SignedParts {
  readonly header: Claims;
  /** What the signature is of. */
  readonly signed: string;
  readonly signature: Buffer;
}

/** Why a signature is not to be trusted; undefined when it is. */
export type CheckSignature = (parts: SignedParts) => string | undefined;

export type Claims = Readonly<Record<string, unknown>>;

/** `sasl.oauthbearer.clock.skew.seconds`, for tokens that another machine has signed. */
const clockSkewMs = 30_000;

/** @param checkSignature without it tokens must have no signature */
export function checkToken(
  token: string,
  rules: TokenRules,
  now: number,
  checkSignature?: CheckSignature,
): TokenValidationResult {
  const [head = '', body = '', signature = '', ...extra] = token.split('.');
  const [header, claims] = [decodeJsonPart(head), decodeJsonPart(body)];
  if (header === undefined || claims === undefined || extra.length > 0)
    return invalid('it is no JSON Web Token');
  const isUnsecured = header.alg === 'none' && signature === '';
  if (checkSignature === undefined) {
    if (!isUnsecured) return invalid('it is signed, and this cluster has no key to check signatures with');
    return checkClaims(claims, rules, now);
  }
  if (isUnsecured) return invalid('it is not signed');
  const parts = { header, signed: `${head}.${body}`, signature: Buffer.from(signature, 'base64url') };
  const signatureError = checkSignature(parts);
  if (signatureError !== undefined) return invalid(signatureError);
  if (asNumber(claims.iat) === undefined) return invalid('it does not say when it was issued (iat)');
  return checkClaims(claims, rules, now, clockSkewMs);
}

function checkClaims(claims: Claims, rules: TokenRules, now: number, skewMs = 0): TokenValidationResult {
  const { issuer, audience, scope = [], principalClaim = 'sub', scopeClaim = 'scope' } = rules;
  const [expiry, issued, notBefore] = [claims.exp, claims.iat, claims.nbf].map(asNumber);
  if (expiry === undefined) return invalid('it does not say when it expires (exp)');
  const principal = claims[principalClaim];
  if (typeof principal !== 'string' || principal.trim() === '')
    return invalid(`it has no claim "${principalClaim}", which names the user`);
  if (now - skewMs >= expiry * 1_000) return invalid(`it expired at ${formatTime(expiry)}`);
  if ((issued ?? 0) * 1_000 > now + skewMs) return invalid('it was issued in the future (iat)');
  if (issued !== undefined && expiry <= issued) return invalid('it expired before it was issued');
  if ((notBefore ?? 0) * 1_000 > now + skewMs) return invalid('it does not hold yet (nbf)');
  if (issuer !== undefined && claims.iss !== issuer)
    return invalid(`its issuer is ${formatClaim(claims.iss)}, and not ${issuer}`);
  if (audience !== undefined && !audience.some((value) => asStringList(claims.aud).includes(value)))
    return invalid(`its audience is ${formatClaim(claims.aud)}, and not ${audience.join(' or ')}`);
  const scopes = asStringList(claims[scopeClaim]).flatMap((value) => value.split(/\s+/));
  const missing = scope.filter((value) => !scopes.includes(value));
  if (missing.length > 0) {
    const reason = `the token lacks the scope ${missing.join(', ')}`;
    return { status: 'insufficient_scope', scope: `[${scope.join(', ')}]`, reason };
  }
  return { principal: principal.trim(), expiresAt: Math.round(expiry * 1_000) };
}

function invalid(reason: string): TokenValidationResult {
  return { status: 'invalid_token', reason: `the token was refused: ${reason}` };
}

function decodeJsonPart(text: string): Claims | undefined {
  try {
    const value: unknown = JSON.parse(Buffer.from(text, 'base64url').toString());
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? (value as Claims)
      : undefined;
  } catch {
    return undefined;
  }
}

function asNumber(claim: unknown): number | undefined {
  return typeof claim === 'number' ? claim : undefined;
}

/** A claim that is a text, or several. */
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
