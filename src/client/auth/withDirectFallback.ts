/** Repeats a request without the command line's proxy, for servers that accept only some client addresses. */
import type { Agent, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

/** The socket carries the function, because the bundles of `ui` and `mcp` share no modules with the agent. */
export interface ProxiedSocket extends Socket {
  /** Present on a connection through the proxy. Returns undefined if there is no direct route. */
  findDirectAgent?(): Promise<Agent | undefined>;
}

const forbidden = 403;

/** This is safe for any request, because a forbidden request has no effect. */
export async function withDirectFallback(
  send: (route?: { readonly agent: Agent }) => Promise<IncomingMessage>,
): Promise<IncomingMessage> {
  const response = await send();
  if (response.statusCode !== forbidden) return response;
  const socket: ProxiedSocket = response.socket;
  const agent = await socket.findDirectAgent?.();
  if (agent === undefined) return response;
  response.resume();
  return await send({ agent });
}
