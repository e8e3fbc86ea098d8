/** Tests the display of escaped letters in formatted JSON. */
import assert from 'node:assert/strict';
import { locateTokens } from '../../../../webview/messages/locateTokens.ts';
import { unescapeTokens } from '../../../../webview/messages/unescapeTokens.ts';
import { prettyLines } from '../../../../webview/messages/valueLines.ts';
import { wrapLines } from '../../../../webview/messages/wrapLines.ts';

function listPieces(json: string, columns: number): readonly string[] {
  const lines = unescapeTokens(locateTokens(prettyLines(json), json, (offset) => offset));
  return [...wrapLines(lines, columns)].flatMap(({ tokens }) =>
    tokens.map(({ start, text }) => `${start}:${text}`),
  );
}

describe('escapes in formatted JSON', () => {
  it('retain their offsets after decoding and wrapping', () => {
    assert.deepEqual(listPieces('"\\ubc30\\uC1A1\\ud83d\\ude00"', 2), [
      '0:"',
      '1:배',
      '7:송',
      '13:😀',
      '25:"',
    ]);
  });

  it('remain for invisible characters, syntax and lone surrogates', () => {
    const json = String.raw`"\u0000\u200b\u202e\u3164\u00a0\u0022\u005c\ud83d\\ubc30"`;
    assert.deepEqual(listPieces(json, 80), [`0:${json}`]);
  });
});
