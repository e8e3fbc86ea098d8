import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dashboardStrings } from '../../../src/dashboard/strings.ts';

const webview = new URL('../../../webview/', import.meta.url);

function readSources(): string {
  return readdirSync(webview, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => readFileSync(new URL(name, webview), 'utf8'))
    .join('\n');
}

describe('dashboard strings', () => {
  it('localizes every string with its placeholders intact', () => {
    const messages: string[] = [];
    const strings = dashboardStrings({
      t: (message) => {
        messages.push(message);
        return `«${message}»`;
      },
    });
    assert.equal(messages.length, Object.keys(strings).length, 'a key is defined in two groups');
    assert.ok(Object.values(strings).every((text) => text.startsWith('«')));
    assert.ok(messages.includes('{0} idle: more consumers than partitions'));
  });

  it('defines only strings that the webview uses', () => {
    const text = readSources();
    const unused = Object.keys(dashboardStrings({ t: (message) => message })).filter(
      (key) => !new RegExp(`strings\\.${key}\\b`).test(text),
    );
    assert.deepEqual(unused, []);
  });
});
