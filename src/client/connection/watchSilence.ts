/**
 * Calls `onSilent` once, when nothing has been received for `timeoutMs` since this call. Returns a function
 * that cancels the watch.
 * @param getLastReceivedAtMs returns a time from `performance.now`
 */
export function watchSilence(
  timeoutMs: number,
  getLastReceivedAtMs: () => number,
  onSilent: () => void,
): () => void {
  let knownAtMs = getLastReceivedAtMs();
  const check = (): void => {
    const receivedAtMs = getLastReceivedAtMs();
    if (receivedAtMs === knownAtMs) {
      onSilent();
      return;
    }
    knownAtMs = receivedAtMs;
    timer = setTimeout(check, Math.max(0, receivedAtMs + timeoutMs - performance.now()));
  };
  let timer = setTimeout(check, timeoutMs);
  return () => clearTimeout(timer);
}
