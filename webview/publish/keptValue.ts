/**
 * The host keeps a large value while the page is hidden or closed. It gets it in parts: all at once would
 * hold the page up, and so would the page's own state.
 */
import { effect } from '@preact/signals-core';
import { post } from '../host.ts';
import { isLarge } from './largeValue.ts';
import { draft } from './publishState.ts';

const partLength = 256 * 1024;
let syncedValue = '';

/** From now on, whenever there is another one. */
export function syncLargeValues(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const send = (from: number): void => {
    const { length } = syncedValue;
    post({ type: 'keepValue', part: syncedValue.slice(from, from + partLength), from, length });
    if (from + partLength < length) timer = setTimeout(() => send(from + partLength));
  };
  effect(() => {
    const { value } = draft.value;
    const large = isLarge(value) ? value : '';
    if (large === syncedValue) return;
    syncedValue = large;
    clearTimeout(timer);
    send(0);
  });
}

/** The host has it already. */
export function markSynced(value: string): void {
  syncedValue = value;
}
