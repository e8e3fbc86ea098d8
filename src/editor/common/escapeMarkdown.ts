/**
 * Escapes text as one line of Markdown. `MarkdownString.appendText` writes no-break spaces instead, with
 * which a hover wraps inside words. Leave `supportThemeIcons` off, because VS Code finds `$(icon)` after it
 * has removed these escapes.
 */
export function escapeMarkdown(text: string): string {
  return text.replace(/[ \t\r\n]+/g, ' ').replace(/[!-/:-@[-`{-~]/g, '\\$&');
}
