import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { NumberFormatter } from '../../../webview/format/format.ts';
import { receive } from '../../../webview/state/state.ts';
import { describeFaultRequest } from '../../../webview/texts/describeFault.ts';

describe('the translations of the webview', () => {
  after(() => receive({ type: 'init', translations: {}, language: 'en', capabilities: [] }));

  it('come from the init message, with English as the fallback', () => {
    receive({
      type: 'init',
      capabilities: [],
      translations: { 'Broker {0} killed': '브로커 {0} 강제 종료됨' },
      language: 'ko',
    });
    assert.equal(describeFaultRequest({ type: 'killNode', nodeId: 0 }), '브로커 0 강제 종료됨');
    assert.equal(describeFaultRequest({ type: 'isolateNode', nodeId: 2 }), 'Broker 2 isolated');
  });

  it('include the units of durations', () => {
    const bundle = readFileSync(new URL('../../../l10n/bundle.l10n.ko.json', import.meta.url), 'utf8');
    receive({ type: 'init', capabilities: [], translations: JSON.parse(bundle), language: 'ko' });
    const numbers = new NumberFormatter('ko');
    assert.deepEqual(
      [27_500, 126_000, 18_000_000, 259_200_000].map((ageMs) => numbers.age(ageMs)),
      ['27.5초', '2.1분', '5.0시간', '3.0일'],
    );
    assert.equal(numbers.seconds(120), '2분 0초');
  });
});
