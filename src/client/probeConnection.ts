/**
 * Finds out why a cluster is unreachable. It opens its own sockets and checks DNS, TCP, TLS, the protocol,
 * the login and finally the advertised broker addresses. Findings are returned as data, and the views convert
 * them to text.
 */

import { lookup } from 'node:dns/promises';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { unknownAuthorityCodes, withSystemAuthorities } from './auth/systemAuthorities.ts';
import { toNodeTlsOptions } from './auth/tlsOptions.ts';
import { ClusterClient } from './clusterClient.ts';
import { hasResponded, parseBrokerAddress } from './connection/connectionPool.ts';
import {
  apiVersionsRequest,
  readOfferedMechanisms,
  readProbeFrame,
  saslHandshakeRequest,
} from './connection/probeFrames.ts';
import { isLoginFailure, KafkaError, toKafkaError } from './errors.ts';
import type { ClusterInfo, ClusterProfile } from './model.ts';

export type ConnectionFinding =
  /** All checks passed. */
  | { readonly kind: 'connected'; readonly brokers: number; readonly clusterId: string }
  /** The host name does not exist, or the DNS server does not respond. */
  | { readonly kind: 'noSuchHost' | 'dnsTimeout'; readonly server: string }
  | { readonly kind: 'refused' | 'timedOut'; readonly server: string }
  | { readonly kind: 'unreachable'; readonly server: string; readonly reason: string }
  /** The server closes the connection, but it has responded to the same settings before. */
  | { readonly kind: 'interrupted'; readonly server: string }
  /**
   * `advertised`: a broker advertises an address that is unreachable from this machine. `brokerDown`: the
   * address seems correct. The metadata lists a broker that has crashed until its session expires.
   */
  | {
      readonly kind: 'advertised' | 'brokerDown';
      readonly broker: number;
      readonly address: string;
      readonly cause: ConnectionFinding;
    }
  | { readonly kind: 'kafka'; readonly name: string; readonly message: string }
  | ProtocolFinding
  | CertificateFinding;

/** The server responds, but expects a different protocol or login. */
export type ProtocolFinding =
  /** The server expects TLS but the client used plaintext, or the reverse. */
  | { readonly kind: 'tlsRequired' | 'plaintextRequired'; readonly server: string }
  | { readonly kind: 'notKafka'; readonly server: string; readonly received: string }
  /** The server closes the connection on the first request. */
  | { readonly kind: 'connectionClosed'; readonly server: string }
  | {
      readonly kind: 'noSuchMechanism';
      readonly server: string;
      readonly mechanism: string;
      readonly offered: readonly string[];
    }
  /** The server requires a login, and none is configured. */
  | { readonly kind: 'loginRequired'; readonly server: string; readonly offered: readonly string[] }
  /**
   * `passwordRejected` is for PLAIN and SCRAM. `loginFailed` is for all other mechanisms. Their `reason`
   * already suggests a fix.
   */
  | { readonly kind: 'passwordRejected' | 'loginFailed'; readonly server: string; readonly reason: string };

export type CertificateFinding =
  | {
      readonly kind: 'unknownAuthority' | 'expired' | 'hostnameMismatch';
      readonly server: string;
      readonly reason: string;
    }
  | { readonly kind: 'clientCertificateRequired'; readonly server: string }
  | { readonly kind: 'badCertificate'; readonly reason: string }
  | { readonly kind: 'tlsFailed'; readonly server: string; readonly reason: string };

const defaultStepTimeoutMs = 4_000;

/** The probe guesses these from a connection that closes early, which also happens during an outage. */
const guessedKinds: ReadonlySet<ConnectionFinding['kind']> = new Set([
  'connectionClosed',
  'tlsRequired',
  'plaintextRequired',
  'tlsFailed',
  'clientCertificateRequired',
]);

interface ProbeOptions {
  /** Resolves a host name. Rejects like Node's `dns.lookup`. */
  lookup(host: string): Promise<unknown>;
  readonly timeoutMs: number;
}

/**
 * Returns a finding for each bootstrap server that fails. If at least one server works, the findings for the
 * whole cluster follow. Never throws. Finishes within seconds, unless the system's CAs are slow to read.
 */
export async function probeConnection(
  profile: ClusterProfile,
  options: ProbeOptions = { lookup, timeoutMs: defaultStepTimeoutMs },
): Promise<readonly ConnectionFinding[]> {
  const probe = async (server: string): Promise<ConnectionFinding | undefined> => {
    const finding = await probeServer(server, profile, options);
    const isRefuted =
      finding !== undefined && guessedKinds.has(finding.kind) && hasResponded(profile, server);
    return isRefuted ? { kind: 'interrupted', server } : finding;
  };
  const servers = await Promise.all(profile.bootstrapServers.map(probe));
  const problems = servers.filter((finding) => finding !== undefined);
  if (problems.length === servers.length) return problems;
  const client = new ClusterClient({ profile });
  try {
    const findings = await probeAdvertised(await client.metadata(), profile, probe);
    const isRepeated = (problem: ConnectionFinding): boolean =>
      findings.some((finding) => 'cause' in finding && isDeepStrictEqual(finding.cause, problem));
    return [...problems.filter((problem) => !isRepeated(problem)), ...findings];
  } catch (error) {
    const { name, message } = toKafkaError(error);
    const server = profile.bootstrapServers.join(',');
    const sasl = profile.security?.sasl;
    const kind = sasl !== undefined && 'password' in sasl ? 'passwordRejected' : 'loginFailed';
    return isLoginFailure({ name })
      ? [...problems, { kind, server, reason: message }]
      : [...problems, { kind: 'kafka', name, message }];
  } finally {
    await client.close();
  }
}

async function probeAdvertised(
  cluster: ClusterInfo,
  profile: ClusterProfile,
  probe: (server: string) => Promise<ConnectionFinding | undefined>,
): Promise<readonly ConnectionFinding[]> {
  const results = await Promise.all(
    cluster.brokers.map(async ({ id, host, port }) => {
      const address = `${host}:${port}`;
      return { broker: id, address, cause: await probe(address) };
    }),
  );
  const hasReachableBroker = results.some(({ cause }) => cause === undefined);
  const problems = results.flatMap(({ broker, address, cause }): readonly ConnectionFinding[] => {
    if (cause === undefined) return [];
    const isAddressConfirmed = profile.bootstrapServers.includes(address) || hasResponded(profile, address);
    const isDown = isAddressConfirmed || (hasReachableBroker && cause.kind === 'refused');
    return [{ kind: isDown ? 'brokerDown' : 'advertised', broker, address, cause }];
  });
  return problems.length > 0
    ? problems
    : [{ kind: 'connected', brokers: cluster.brokers.length, clusterId: cluster.clusterId }];
}

/** Returns undefined if a Kafka broker responds and offers the configured SASL mechanism. */
async function probeServer(
  server: string,
  profile: ClusterProfile,
  { lookup: lookUpHost, timeoutMs }: ProbeOptions,
): Promise<ConnectionFinding | undefined> {
  const { host, port } = parseBrokerAddress(server);
  const timeout = sleep(timeoutMs, 'silence', { ref: false });
  const resolved = await Promise.race([lookUpHost(host), timeout]).catch((error: unknown) => error);
  if (resolved === 'silence') return { kind: 'dnsTimeout', server };
  if (resolved instanceof Error) return classifyDnsError(resolved, server);
  let socket: Socket | undefined;
  try {
    socket = await withSystemAuthorities(profile.security?.tls, () =>
      openSocket(host, port, profile, timeoutMs),
    );
    const finding = await probeProtocol(socket, server, profile);
    const isTls = finding?.kind === 'connectionClosed' && (await acceptsTls(host, port, timeoutMs));
    return isTls ? { kind: 'tlsRequired', server } : finding;
  } catch (error) {
    const finding = classifyError(error, server);
    const wasDisconnected = profile.security?.tls !== undefined && finding.kind === 'unreachable';
    if (wasDisconnected && (await acceptsPlaintext(host, port, timeoutMs)))
      return { kind: 'plaintextRequired', server };
    return lacksClientCertificate(error, profile) ? { kind: 'clientCertificateRequired', server } : finding;
  } finally {
    socket?.destroy();
  }
}

/** Java reports a missing client certificate as a bad certificate. */
function lacksClientCertificate(error: unknown, { security }: ClusterProfile): boolean {
  const { code = '' } = error as NodeJS.ErrnoException;
  return security?.tls?.cert === undefined && code.includes('ALERT_BAD_CERTIFICATE');
}

/**
 * Returns true if the server responds to a plaintext Kafka request. This extra check is needed because a
 * plaintext listener just closes a TLS connection: it misreads the handshake as an oversized request.
 */
async function acceptsPlaintext(host: string, port: number, timeoutMs: number): Promise<boolean> {
  const profile = { id: '', name: '', bootstrapServers: [] };
  try {
    const socket = await openSocket(host, port, profile, timeoutMs);
    const response = await sendProbe(socket, apiVersionsRequest);
    socket.destroy();
    return 'frame' in response;
  } catch {
    return false;
  }
}

function classifyDnsError(error: NodeJS.ErrnoException, server: string): ConnectionFinding {
  switch (error.code) {
    case 'ENOTFOUND':
    case 'ENODATA':
      return { kind: 'noSuchHost', server };
    case 'EAI_AGAIN':
      return { kind: 'dnsTimeout', server };
    default:
      return classifyError(error, server);
  }
}

/**
 * Returns true if a TLS handshake succeeds. This extra check is needed because most TLS servers close a
 * plaintext connection without sending a TLS alert.
 */
async function acceptsTls(host: string, port: number, timeoutMs: number): Promise<boolean> {
  const security = { tls: { insecure: true } };
  const profile = { id: '', name: '', bootstrapServers: [], security };
  return await openSocket(host, port, profile, timeoutMs).then(
    (socket) => {
      socket.destroy();
      return true;
    },
    () => false,
  );
}

function openSocket(
  host: string,
  port: number,
  { security }: ClusterProfile,
  timeoutMs: number,
): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const tls = security?.tls;
    const socket: Socket =
      tls === undefined
        ? connect({ host, port }, () => resolve(socket))
        : connectTls(toNodeTlsOptions(tls, { host, port }), () => resolve(socket));
    socket.setTimeout(timeoutMs, () =>
      socket.destroy(Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' })),
    );
    socket.once('error', reject);
    socket.once('close', () => reject(Object.assign(new Error('closed'), { code: 'CONNECTION_CLOSED' })));
  });
}

/** Sends ApiVersions, then checks the configured SASL mechanism against those that the broker offers. */
async function probeProtocol(
  socket: Socket,
  server: string,
  { security }: ClusterProfile,
): Promise<ConnectionFinding | undefined> {
  const response = await sendProbe(socket, apiVersionsRequest);
  if (!('frame' in response))
    return classifyUnexpectedBytes(response.bytes, server, security?.tls !== undefined);
  const mechanism = security?.sasl?.mechanism;
  // A listener without SASL offers no mechanisms.
  const handshake = await sendProbe(socket, saslHandshakeRequest(mechanism ?? 'PLAIN'));
  const offered = 'frame' in handshake ? readOfferedMechanisms(handshake.frame) : [];
  if (mechanism === undefined) {
    return offered.length === 0 ? undefined : { kind: 'loginRequired', server, offered };
  }
  return offered.includes(mechanism) ? undefined : { kind: 'noSuchMechanism', server, mechanism, offered };
}

type ProbeResponse = { readonly frame: Buffer } | { readonly bytes: Buffer };

/** Resolves with a complete frame, or with the bytes that arrived instead. */
function sendProbe(socket: Socket, request: Buffer): Promise<ProbeResponse> {
  return new Promise((resolve, reject) => {
    let bytes: Buffer = Buffer.alloc(0);
    socket.removeAllListeners('close').removeAllListeners('error').removeAllListeners('data');
    socket.once('error', reject);
    socket.once('close', () => resolve({ bytes }));
    socket.on('data', (data: Buffer) => {
      bytes = Buffer.concat([bytes, data]);
      const frame = readProbeFrame(bytes);
      if (frame === 'none') resolve({ bytes });
      else if (frame !== 'more') resolve({ frame });
    });
    socket.write(request);
  });
}

function classifyUnexpectedBytes(bytes: Buffer, server: string, isTls: boolean): ConnectionFinding {
  // A TLS record of the type "alert".
  if (bytes[0] === 0x15 && bytes[1] === 0x03) return { kind: 'tlsRequired', server };
  if (bytes.length > 0) {
    const received = bytes
      .subarray(0, 24)
      .toString('latin1')
      .replaceAll(/[^\x20-\x7e]/g, '.');
    return { kind: 'notKafka', server, received };
  }
  // With TLS 1.3, a server that requires a client certificate closes the connection only after the handshake.
  return isTls ? { kind: 'clientCertificateRequired', server } : { kind: 'connectionClosed', server };
}

function classifyError(error: unknown, server: string): ConnectionFinding {
  if (error instanceof KafkaError) return { kind: 'kafka', name: error.name, message: error.message };
  const { code = '', message } = error as Error & { readonly code?: string };
  if (code === 'ECONNREFUSED') return { kind: 'refused', server };
  if (code === 'ETIMEDOUT') return { kind: 'timedOut', server };
  // Removes the advice about Node.js command-line flags at the end of the message.
  if (unknownAuthorityCodes.has(code))
    return { kind: 'unknownAuthority', server, reason: message.replace(/;.*/s, '') };
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return { kind: 'expired', server, reason: message };
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return { kind: 'hostnameMismatch', server, reason: message };
  if (code.includes('CERTIFICATE_REQUIRED') || code.includes('ALERT_HANDSHAKE_FAILURE'))
    return { kind: 'clientCertificateRequired', server };
  if (
    code.includes('WRONG_VERSION_NUMBER') ||
    code.includes('PACKET_LENGTH_TOO_LONG') ||
    code === 'CONNECTION_CLOSED'
  )
    return { kind: 'plaintextRequired', server };
  if (code.startsWith('ERR_OSSL') || message.includes('PEM') || message.includes('key values mismatch'))
    return { kind: 'badCertificate', reason: message };
  if (code.startsWith('ERR_SSL') || code === 'EPROTO') return { kind: 'tlsFailed', server, reason: message };
  return { kind: 'unreachable', server, reason: code === '' ? message : `${code}: ${message}` };
}
