/** Starts the layout worker on first use, and sends requests to it. */

import { getBundleFileUrl } from '../../page/bundleFiles.ts';
import { pageLifetime } from '../../page/lifetime.ts';
import type { FlowLayout, LayoutRequest } from './flowLayout.ts';

const worker = pageLifetime.variable<Worker | undefined>(undefined);

/** The caller must wait for the result before it sends the next request. */
export async function runLayoutWorker(request: LayoutRequest): Promise<FlowLayout> {
  const running = worker.value ?? (await startWorker());
  worker.value = running;
  return new Promise((resolve, reject) => {
    running.onmessage = ({ data }: MessageEvent<FlowLayout>) => resolve(data);
    running.onerror = (event) => {
      running.terminate();
      worker.value = undefined;
      reject(new Error(event.message ?? 'The layout worker did not start.'));
    };
    running.postMessage(request);
  });
}

/** The extension's files have another origin than the webview, so a worker can only start from a blob. */
async function startWorker(): Promise<Worker> {
  const response = await fetch(getBundleFileUrl('flowLayout.js'));
  if (!response.ok) throw new Error(`flowLayout.js: HTTP ${response.status}`);
  const url = URL.createObjectURL(new Blob([await response.text()], { type: 'text/javascript' }));
  const started = new Worker(url);
  URL.revokeObjectURL(url);
  return started;
}
