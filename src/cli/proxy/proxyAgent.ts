/**
 * Applies `HTTPS_PROXY` to the command line's HTTPS requests. In the editor, VS Code does this. A host that
 * the proxy cannot reach gets a direct connection, because `NO_PROXY` often omits internal hosts.
 */
import { once } from 'node:events';
import https from 'node:https';
import { isIPv6, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls';
import { errorCode, errorMessage } from '../../base/errors.ts';
import { mayLackAuthority } from '../../client/auth/systemAuthorities.ts';
import type { ProxiedSocket } from '../../client/auth/withDirectFallback.ts';
import { matchesNoProxy } from './matchesNoProxy.ts';
import { openTunnel } from './openTunnel.ts';

export interface ProxyOptions {
  readonly proxy: string;
  readonly noProxy: string;
  /** The time after which a direct connection is also tried, and the limit for a direct probe. */
  readonly timeoutMs?: number;
  warn(message: string): void;
}

/** Leaves time for a direct connection within the 10 s of a token request. */
const defaultTimeoutMs = 4_000;
/** The limit for a tunnel or its handshake. It ends before the 15 s of a registry request. */
const maxWaitMs = 14_000;
const localHosts = 'localhost,127.0.0.1,::1';
/** Some servers accept only certain client addresses. */
const forbidden = 403;
/** A proxy that inspects TLS accepts every tunnel, and reports an unreachable host inside it. */
const gatewayErrors = [502, 503, 504];

interface DirectRoute {
  /** The fingerprint of the server's certificate. Absent if that certificate is not trusted yet. */
  readonly fingerprint?: string;
}

export function installProxyAgent(options: ProxyOptions): void {
  // With NODE_USE_ENV_PROXY, Node's own agent already uses the proxy.
  if (Object(https.globalAgent.options).proxyEnv) return;
  https.globalAgent = new ProxyAgent(options);
}

class ProxyAgent extends https.Agent {
  readonly #settings: ProxyOptions;
  /** The targets that only a direct connection has reached. They skip the proxy until a connection fails. */
  readonly #directTargets = new Set<string>();
  /** Each target is probed once, because a firewall can make the probe wait for its timeout. */
  readonly #directProbes = new Map<string, Promise<DirectRoute | undefined>>();
  readonly #warnedTargets = new Set<string>();

  constructor(settings: ProxyOptions) {
    super(https.globalAgent.options);
    this.#settings = settings;
  }

  override createConnection(
    options: https.RequestOptions,
    callback: (error: Error | null, socket: Duplex) => void,
  ): undefined {
    this.#connect(options as ConnectionOptions).then(
      (socket) => callback(null, socket),
      callback as (error: Error) => void,
    );
  }

  async #connect(options: ConnectionOptions): Promise<Socket> {
    const { noProxy, timeoutMs = defaultTimeoutMs } = this.#settings;
    const { host = 'localhost', port } = options;
    if (matchesNoProxy(`${localHosts},${noProxy}`, host, Number(port))) return connect(options);
    const target = isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
    if (this.#directTargets.has(target)) return this.#connectDirectly(target, options);
    const race = new AbortController();
    const { signal } = race;
    const proxied = this.#connectThroughProxy(target, options, signal);
    // A slow proxy may be the only route, so its attempt continues during the direct one.
    const direct = sleep(timeoutMs, undefined, { signal }).then(async () => {
      try {
        const socket = await completeHandshake(this.#connectDirectly(target, options), maxWaitMs, signal);
        this.#warn(target, new Error(`no response in ${timeoutMs / 1000} s`));
        return socket;
      } catch (error) {
        if (mayLackAuthority(error)) throw error;
        return await proxied;
      }
    });
    return await Promise.race([proxied, direct]).finally(() => race.abort());
  }

  #connectDirectly(target: string, options: ConnectionOptions): TLSSocket {
    return connect(options)
      .once('secureConnect', () => this.#directTargets.add(target))
      .once('error', () => this.#directTargets.delete(target));
  }

  /** Falls back to a direct connection if the proxy fails. */
  async #connectThroughProxy(
    target: string,
    options: ConnectionOptions,
    signal: AbortSignal,
  ): Promise<Socket> {
    const { proxy, timeoutMs = defaultTimeoutMs } = this.#settings;
    let tunnel: Socket;
    try {
      tunnel = await openTunnel(proxy, target, maxWaitMs, signal);
    } catch (error) {
      signal.throwIfAborted();
      this.#warn(target, error);
      return this.#connectDirectly(target, options);
    }
    try {
      const socket: ProxiedSocket & TLSSocket = await completeHandshake(
        connect({ ...options, socket: tunnel }),
        maxWaitMs,
        signal,
      );
      const fingerprint = socket.getPeerCertificate().fingerprint256;
      socket.findDirectAgent = (status) => this.#findDirectAgent(target, options, status, fingerprint);
      socket.reportProxyError = (status) => this.#warn(target, new Error(`HTTP ${status}`));
      return socket;
    } catch (error) {
      tunnel.destroy();
      signal.throwIfAborted();
      // A proxy that inspects TLS presents its own certificate. The caller needs the certificate error of
      // either route to load the system's CAs.
      const socket = await completeHandshake(this.#connectDirectly(target, options), timeoutMs, signal).catch(
        (directError: unknown) => {
          throw mayLackAuthority(directError) ? directError : error;
        },
      );
      this.#warn(target, error);
      return socket;
    }
  }

  async #findDirectAgent(
    target: string,
    options: ConnectionOptions,
    status: number,
    proxiedFingerprint: string,
  ): Promise<https.Agent | undefined> {
    if (status !== forbidden && !gatewayErrors.includes(status)) return undefined;
    const { timeoutMs = defaultTimeoutMs } = this.#settings;
    const probe = this.#directProbes.get(target) ?? findDirectRoute(options, timeoutMs);
    this.#directProbes.set(target, probe);
    const route = await probe;
    if (route === undefined) return undefined;
    const isFromServer = route.fingerprint === proxiedFingerprint;
    if (isFromServer && status !== forbidden) return undefined;
    return new https.Agent();
  }

  #warn(target: string, error: unknown): void {
    if (this.#warnedTargets.has(target)) return;
    this.#warnedTargets.add(target);
    const reason = errorMessage(error) || errorCode(error);
    this.#settings.warn(
      `cannot reach ${target} through HTTPS_PROXY (${reason}). Connecting directly. Check the proxy, or add the host to NO_PROXY`,
    );
  }
}

async function findDirectRoute(
  options: ConnectionOptions,
  timeoutMs: number,
): Promise<DirectRoute | undefined> {
  try {
    const socket = await completeHandshake(connect(options), timeoutMs);
    const fingerprint = socket.getPeerCertificate().fingerprint256;
    socket.destroy();
    return { fingerprint };
  } catch (error) {
    return mayLackAuthority(error) ? {} : undefined;
  }
}

async function completeHandshake(
  socket: TLSSocket,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<TLSSocket> {
  const message = `No TLS handshake through HTTPS_PROXY in ${timeoutMs / 1000} s.`;
  const timer = setTimeout(() => socket.destroy(new Error(message)), timeoutMs);
  try {
    await once(socket, 'secureConnect', { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
