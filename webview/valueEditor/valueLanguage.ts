/** The syntax of a value: JSON or plain text, both with templates. */
import { jsonLanguage } from '@codemirror/lang-json';
import { Language } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { type Input, Parser, type PartialParse, TreeFragment } from '@lezer/common';
import { literalPattern, maskTemplates, templatePattern } from '../publish/templates.ts';

/** Hides templates and plain text from the JSON parser. All positions stay the same. */
class ValueParser extends Parser {
  override createParse(input: Input, fragments: readonly TreeFragment[]): PartialParse {
    const text = maskTemplates(input.read(0, input.length));
    if (!/^\s*[[{"]/.test(text)) return jsonLanguage.parser.startParse(' '.repeat(text.length));
    const reusable = fragments.flatMap((fragment) => trimToWholeLines(fragment, text));
    return jsonLanguage.parser.startParse(text, reusable);
  }
}

const templateMark = Decoration.mark({ class: 'template' });
const templateMatcher = new MatchDecorator({
  regexp: new RegExp(`(${literalPattern})|${templatePattern}`, 'g'),
  decoration: ([, literal]) => (literal === undefined ? templateMark : null),
});

export const valueLanguage: Extension = [
  new Language(jsonLanguage.data, new ValueParser()),
  ViewPlugin.define(
    (view) => ({
      marks: templateMatcher.createDeco(view),
      update(update: ViewUpdate): void {
        this.marks = templateMatcher.updateDeco(update, this.marks);
      },
    }),
    { decorations: ({ marks }) => marks },
  ),
];

/** An edit can complete or break a template anywhere in its line, so that whole line is parsed again. */
function trimToWholeLines({ from, to, tree, offset }: TreeFragment, text: string): readonly TreeFragment[] {
  const start = text.indexOf('\n', from);
  const end = text.lastIndexOf('\n', to - 1);
  if (start === -1 || start >= end) return [];
  return [new TreeFragment(start, end, tree, offset, true, true)];
}
