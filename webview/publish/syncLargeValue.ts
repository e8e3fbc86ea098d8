/**
 * Sends a large value to the host, which stores it while the page is hidden or closed. The value is sent in
 * parts, because posting it all at once would block the page. Saving it in the page's state would also block
 * the page.
 */
import { effect } from '@preact/signals-core';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import { isLarge } from './largeValue.ts';
import { draft } from './publishState.ts';

const partLength = 256 * 1024;
const syncedValue = pageLifetime.variable('');

/** Starts sending the large value whenever it changes. */
export function syncLargeValues(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const send = (from: number): void => {
    const { length } = syncedValue.value;
    post({ type: 'storeLargeValue', part: syncedValue.value.slice(from, from + partLength), from, length });
    if (from + partLength < length) timer = setTimeout(() => send(from + partLength));
  };
  effect(() => {
    const { value } = draft.value;
    const large = isLarge(value) ? value : '';
    if (large === syncedValue.value) return;
    syncedValue.value = large;
    clearTimeout(timer);
    send(0);
  });
}

/** Records that the host already has this value. */
export function markSynced(value: string): void {
  syncedValue.value = value;
}
