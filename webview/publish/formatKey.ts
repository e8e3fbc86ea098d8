/** VS Code's default key for Format Document, which differs by platform. */
type KeyPress = Pick<KeyboardEvent, 'keyCode' | 'shiftKey' | 'altKey' | 'ctrlKey' | 'metaKey'>;

export function describeFormatKey(userAgent: string): string {
  if (userAgent.includes('Linux')) return 'Ctrl+Shift+I';
  return userAgent.includes('Mac') ? '⇧⌥F' : 'Shift+Alt+F';
}

export function isFormatKey(press: KeyPress, userAgent: string): boolean {
  if (!press.shiftKey || press.metaKey) return false;
  // `key` would be "Ï" on macOS, and `code` would ignore the keyboard layout.
  const letter = String.fromCharCode(press.keyCode);
  if (userAgent.includes('Linux')) return letter === 'I' && press.ctrlKey && !press.altKey;
  return letter === 'F' && press.altKey && !press.ctrlKey;
}
