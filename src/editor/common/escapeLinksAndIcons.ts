/**
 * Keeps a text literal in a notification, a prompt or the status bar. VS Code turns `[a](command:b)` into a
 * link and `$(x)` into an icon there, and a name from a cluster or a project can contain both. A link has no
 * escape syntax, so a zero-width space separates the parts.
 */
export function escapeLinksAndIcons(text: string): string {
  return text.replace(/\](?=\(\w+:)|\$(?=\()/g, '$&\u200b');
}
