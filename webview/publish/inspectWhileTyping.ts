/** Requests information about the topic and the key when the user pauses typing. */

import { effect } from '@preact/signals-core';
import { post } from '../page/host.ts';
import * as state from './publishState.ts';
import { getFormat } from './schemaState.ts';

const inspectDebounceMs = 120;

export function inspectWhileTyping(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastRequestKey = '';
  effect(() => {
    const { topic, key } = state.draft.value;
    const keyFormat = getFormat('key');
    const requestKey = JSON.stringify([topic, key, keyFormat]);
    if (requestKey === lastRequestKey) {
      return;
    }
    lastRequestKey = requestKey;
    clearTimeout(timer);
    timer = setTimeout(() => post({ type: 'inspect', topic, key, keyFormat }), inspectDebounceMs);
  });
}
