/**
 * The initial HTML of a webview: a strict content security policy, one stylesheet and one script. The script
 * renders all content.
 */

export interface WebviewHtmlOptions {
  readonly cspSource: string;
  readonly nonce: string;
  readonly script: string;
  readonly style: string;
  readonly language: string;
  readonly title: string;
  /** The state that an earlier page saved. It is embedded as JSON for the script to read. */
  readonly savedState?: unknown;
  /** Identifies the workspace to which the page's state belongs. */
  readonly workspaceId?: string;
}

export function renderWebviewHtml(options: WebviewHtmlOptions): string {
  const policy = [
    `default-src 'none'`,
    `style-src ${options.cspSource}`,
    `font-src ${options.cspSource}`,
    `script-src 'nonce-${options.nonce}'`,
    // The Flow view fetches its layout worker from the extension's files, and starts it from a blob.
    `connect-src ${options.cspSource}`,
    'worker-src blob:',
  ].join('; ');
  return `<!DOCTYPE html>
<html lang="${escapeHtml(options.language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(options.title)}</title>
<link rel="stylesheet" href="${escapeHtml(options.style)}">
</head>
<body>
<div id="panel" data-kept="${escapeHtml(JSON.stringify(options.savedState ?? null))}" data-workspace="${escapeHtml(options.workspaceId ?? '')}"></div>
<script nonce="${options.nonce}" src="${escapeHtml(options.script)}"></script>
</body>
</html>
`;
}

function escapeHtml(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
