import assert from 'node:assert/strict';
import { renderWebviewHtml } from '../../../../src/editor/dashboard/html.ts';

describe('renderWebviewHtml', () => {
  const page = renderWebviewHtml({
    cspSource: 'https://host.example',
    nonce: 'n0nce',
    script: 'https://host.example/webview.js?a=1&b=2',
    style: 'https://host.example/webview.css',
    language: 'ko',
    title: '<Eddy>',
    savedState: { value: '</div>"<script>' },
  });

  it('allows its own style, font, script and worker, and nothing else', () => {
    const policy = /Content-Security-Policy" content="([^"]*)"/.exec(page)?.[1];
    assert.equal(
      policy,
      "default-src 'none'; style-src https://host.example; font-src https://host.example; script-src 'nonce-n0nce'; connect-src https://host.example; worker-src blob:",
    );
    assert.equal(page.match(/<script/g)?.length, 1);
    assert.ok(page.includes('<script nonce="n0nce"'));
    assert.ok(!page.includes('style="'));
  });

  it('escapes interpolated values', () => {
    assert.ok(page.includes('data-kept="{&#34;value&#34;:&#34;&#60;/div&#62;\\&#34;&#60;script&#62;&#34;}"'));
    assert.ok(page.includes('<title>&#60;Eddy&#62;</title>'));
    assert.ok(page.includes('webview.js?a=1&#38;b=2'));
  });
});
