/** Renders texts with the matches that the host has located in them. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { DetailMatch, Excerpt } from '../../src/views/dashboard/dashboardProtocol.ts';
import { inlineStyle } from '../rendering/inlineStyle.ts';
import { currentMatch, matches } from './messagesState.ts';
import { countColumns } from './wrapLines.ts';

export type MarkedText = readonly (TemplateResult | string)[];

/** The stylesheet cuts the start of the text, so that the match is visible in a cell of any width. */
export function renderExcerpt({ before, match, after, fieldStart }: Excerpt): TemplateResult {
  const widths = {
    '--whole': measure(before + match + after),
    '--reserved': measure(match + after.slice(0, 2)),
    '--field': fieldStart === undefined ? '100%' : measure(`…${fieldStart}`),
  };
  const mark = match === '' ? nothing : html`<mark class="match">${match}</mark>`;
  return html`<span class="before-match" ${inlineStyle(widths)}><span dir="ltr">${before}</span></span>${mark}${after}`;
}

function measure(text: string): string {
  return `${[...text].reduce((sum, character) => sum + (character === '…' ? 1 : countColumns(character)), 0)}ch`;
}

export function listMatches(part: DetailMatch['part']): readonly DetailMatch[] {
  return matches.value?.items.filter((match) => match.part === part) ?? [];
}

/**
 * @param offset the position of the text within the part that was searched
 * @param unitLength the length in that part of each code unit of the text
 */
export function markText(
  text: string,
  partMatches: readonly DetailMatch[],
  offset = 0,
  unitLength = 1,
): MarkedText {
  const pieces: (TemplateResult | string)[] = [];
  let position = 0;
  for (const match of partMatches) {
    if (match.end <= offset) continue;
    const start = Math.max(position, Math.floor((match.start - offset) / unitLength));
    if (start >= text.length) break;
    const end = Math.ceil((match.end - offset) / unitLength);
    pieces.push(
      text.slice(position, start),
      html`<mark class="match" aria-current=${match === currentMatch.value}>${text.slice(start, end)}</mark>`,
    );
    position = end;
  }
  return [...pieces, text.slice(position)];
}
