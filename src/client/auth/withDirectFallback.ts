/** Repeats a request without the command line's proxy, if the proxy may have caused the error response. */
import type { Agent, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

/** The socket carries the function, because the bundle of `ui` and `mcp` shares no modules with the agent. */
export interface ProxiedSocket extends Socket {
  /** Present on a connection through the proxy. Returns undefined if a direct request cannot help. */
  findDirectAgent?(status: number): Promise<Agent | undefined>;
  /** Reports a status that the direct request did not receive. */
  reportProxyError?(status: number): void;
}

/** The request must be idempotent, because the server may have received it before a gateway error. */
export async function withDirectFallback(
  send: (route?: { readonly agent: Agent }) => Promise<IncomingMessage>,
): Promise<IncomingMessage> {
  const response = await send();
  const socket: ProxiedSocket = response.socket;
  const status = response.statusCode ?? 0;
  const agent = await socket.findDirectAgent?.(status);
  if (agent === undefined) return response;
  response.resume();
  const directResponse = await send({ agent });
  if (directResponse.statusCode !== status) socket.reportProxyError?.(status);
  return directResponse;
}
