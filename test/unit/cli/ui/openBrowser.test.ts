/** The program that opens the link of `eddy ui` on each platform. */
import assert from 'node:assert/strict';
import { getBrowserCommand } from '../../../../src/cli/ui/openBrowser.ts';

describe('the browser command', () => {
  const link = 'http://127.0.0.1:1/?a&b';
  const handler = 'url.dll,FileProtocolHandler';

  it('passes the link as one argument to a program that is not a shell', () => {
    assert.deepEqual(getBrowserCommand(link, 'linux', {}), ['xdg-open', link]);
    assert.deepEqual(getBrowserCommand(link, 'darwin', {}), ['/usr/bin/open', link]);
    assert.deepEqual(getBrowserCommand(link, 'win32', { SystemRoot: 'D:\\Win' }), [
      'D:\\Win\\System32\\rundll32.exe',
      handler,
      link,
    ]);
    assert.deepEqual(getBrowserCommand(link, 'linux', { WSL_DISTRO_NAME: 'Debian' }), [
      'rundll32.exe',
      handler,
      link,
    ]);
  });

  it('prefers the program in BROWSER', () => {
    assert.deepEqual(getBrowserCommand(link, 'darwin', { BROWSER: '/my browser' }), ['/my browser', link]);
  });
});
