import assert from 'node:assert/strict';
import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { completeValue } from '../../../../src/views/dashboard/publish/completeValue.ts';
import { completeFromHost } from '../../../../webview/valueEditor/completeFromHost.ts';
import { countingFunctions } from '../../formats/kafkaFile/countingFunctions.ts';

/** Returns true if typing opens the list. `|` marks the cursor. */
async function opensList(marked: string): Promise<boolean> {
  const state = EditorState.create({ doc: marked.replace('|', '') });
  const result = await completeFromHost(
    new CompletionContext(state, marked.indexOf('|'), false),
    (text, offset) =>
      completeValue(text, offset, {
        types: [],
        samples: ['{"note":"nullified, true 12","이름":"a"}'],
        now: 0,
        loadSchema: async () => undefined,
        loadTemplates: async () => countingFunctions(),
      }),
  );
  return result !== null;
}

describe('completeFromHost', () => {
  it('opens the list for a name or a value without a quote', async () => {
    for (const text of ['{n|}', '{\n  no|\n}', '{"a":1, 이|}', '{"note": nulli|}'])
      assert.equal(await opensList(text), true, text);
  });

  it('does not open the list where Enter must start a new line', async () => {
    const values = ['n|', 'null|', 'true|', '12|', '"a"|', '"a",|', '"a, b|"'];
    for (const text of ['{|}', 'no|', ...values.map((value) => `{"note": ${value}}`)])
      assert.equal(await opensList(text), false, text);
  });
});
