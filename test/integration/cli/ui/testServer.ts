/** Starts the server of `eddy ui` with recording tabs instead of dashboard sessions, and connects to it. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type IncomingMessage, type RequestOptions, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { type ClientOptions, WebSocket } from 'ws';
import type { PageSocket } from '../../../../src/cli/ui/pageSocket.ts';
import { type UiLimits, uiLimits } from '../../../../src/cli/ui/uiLimits.ts';
import { UiServer } from '../../../../src/cli/ui/uiServer.ts';

interface RecordedTab {
  readonly socket: PageSocket;
  readonly received: object[];
  isClosed: boolean;
}

export async function startTestServer(
  limits: Partial<UiLimits> = {},
  secret = randomBytes(32),
  port = 0,
  origin?: string,
) {
  const tabs: RecordedTab[] = [];
  const logs: string[] = [];
  const server = new UiServer({
    secret,
    origin,
    assets: new Map([['/', { contentType: 'text/html', body: 'the page' }]]),
    limits: { ...uiLimits, ...limits },
    getTexts: () => ({ type: 'init' }),
    log: (message) => logs.push(message),
    openTab(socket) {
      const tab: RecordedTab = { socket, received: [], isClosed: false };
      tabs.push(tab);
      socket.send({ type: 'data' });
      return {
        receive(message) {
          if ('fail' in message) throw new Error('a bug');
          tab.received.push(message);
        },
        async close() {
          tab.isClosed = true;
        },
      };
    },
  });
  await server.listen(port);
  return { server, tabs, logs, link: server.link, port: Number(new URL(server.link).port) };
}

/** Sends `path` as it is, without normalizing it. */
export async function httpRequest(link: string, path: string, options: RequestOptions = {}, body?: string) {
  const sent = request(new URL(link).origin, { path, agent: false, ...options }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

/** Connects as the page of this link does. Rejects if the server rejects the handshake. */
export async function connectPage(link: string, options: ClientOptions = {}, language = 'en') {
  const { origin, host, hash } = new URL(link);
  const protocols = hash === '' ? ['eddy'] : ['eddy', hash.replace('#token=', 'token.')];
  const socket = new WebSocket(`ws://${host}/socket?language=${language}`, protocols, {
    origin,
    ...options,
  });
  const messages: Readonly<Record<string, unknown>>[] = [];
  socket.on('message', (data) => messages.push(JSON.parse(String(data))));
  const closeCode = new Promise<number>((resolve) => socket.once('close', resolve));
  await once(socket, 'open');
  return { socket, messages, closeCode, send: (message: unknown) => socket.send(JSON.stringify(message)) };
}
