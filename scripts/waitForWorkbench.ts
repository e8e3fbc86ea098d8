/**
 * Waits until code-server serves the workbench's page. Its `/healthz` is not enough, because code-server
 * loads VS Code only for the first request of that page.
 */
import type { ChildProcess } from 'node:child_process';
import { get, type IncomingMessage, type RequestOptions } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';

const pollIntervalMs = 50;

interface WaitOptions {
  readonly child: Pick<ChildProcess, 'exitCode' | 'signalCode'>;
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
}

interface PageResponse {
  readonly status: number | undefined;
  readonly body: string;
}

/** Rejects with the reason if the page has an error, the process ends, or the timeout expires. */
export async function waitForWorkbench(url: string, options: WaitOptions): Promise<void> {
  const { child, headers, timeoutMs } = options;
  const signal = AbortSignal.timeout(timeoutMs);
  while (!signal.aborted) {
    if (child.signalCode !== null) throw new Error(`Its process ended with ${child.signalCode}.`);
    if (child.exitCode !== null) throw new Error(`Its process ended with exit code ${child.exitCode}.`);
    // `ew` requests an empty window, so a redirect can only lead to the login page.
    const page = await requestPage(`${url}/?ew=true`, { headers, signal }).catch(() => undefined);
    if (page?.status === 200) return;
    // code-server listens before it has registered its routes.
    if (page !== undefined && page.status !== 404)
      throw new Error(`Its page returned HTTP ${page.status}: ${page.body}`);
    await delay(pollIntervalMs);
  }
  throw new Error(`It served no page within ${timeoutMs / 1000} seconds.`);
}

/** Avoids `fetch` and the default agent, whose keep-alive connections fail under Wine 8. */
async function requestPage(url: string, options: RequestOptions): Promise<PageResponse> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get(url, { ...options, agent: false }, resolve).on('error', reject);
  });
  return { status: response.statusCode, body: await text(response) };
}
