/**
 * Limits V8's young generation, which grows to 128 MB while millions of messages are decoded. A running
 * process cannot set a maximum size, but it can stop the growth.
 */
import { getHeapSpaceStatistics } from 'node:v8';
import { setV8Flags } from '../../base/process/setV8Flags.ts';

/** The size doubles, so it stays at 32 MB. A smaller one would promote the buffered messages. */
const thresholdBytes = 24 * 1024 * 1024;

export function limitYoungGeneration(checkIntervalMs = 20): void {
  const timer = setInterval(() => {
    const space = getHeapSpaceStatistics().find((item) => item.space_name === 'new_space');
    if (space !== undefined && space.space_size < thresholdBytes) return;
    setV8Flags('--semi-space-growth-factor=1');
    clearInterval(timer);
  }, checkIntervalMs).unref();
}
