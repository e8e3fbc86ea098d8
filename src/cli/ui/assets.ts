/** The fixed list of files that `eddy ui` serves. They contain no data, so they need no token. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

export interface Asset {
  readonly contentType: string;
  readonly body: string | Buffer;
}

const script = 'text/javascript; charset=utf-8';
const files = [
  ['/webview.js', 'dist/webview.js', script],
  ['/flowLayout.js', 'dist/flowLayout.js', script],
  ['/valueEditor.js', 'dist/valueEditor.js', script],
  ['/webview.css', 'dist/webview.css', 'text/css; charset=utf-8'],
  ['/codicon.ttf', 'dist/codicon.ttf', 'font/ttf'],
  ['/icon.png', 'media/icon.png', 'image/png'],
] as const;

const page = `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Eddy</title>
<link rel="icon" href="/icon.png">
<link rel="stylesheet" href="/webview.css">
</head>
<body>
<div id="panel" data-host="browser"></div>
<script src="/webview.js"></script>
</body>
</html>
`;

/** Reads all assets at startup, so that no request reaches the file system. The keys are URL paths. */
export async function loadAssets(packageRoot: string): Promise<ReadonlyMap<string, Asset>> {
  const assets = new Map<string, Asset>([['/', { contentType: 'text/html; charset=utf-8', body: page }]]);
  for (const [path, file, contentType] of files)
    assets.set(path, { contentType, body: await readFile(join(packageRoot, file)) });
  return assets;
}
