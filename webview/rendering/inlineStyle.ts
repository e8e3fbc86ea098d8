/**
 * A directive that sets style properties through the CSSOM. Lit's `styleMap` writes a style attribute on its
 * first render, which the content security policy forbids.
 */
import { noChange } from 'lit-html';
import {
  Directive,
  type DirectiveResult,
  directive,
  type ElementPart,
  type PartInfo,
  PartType,
} from 'lit-html/directive.js';

type Styles = Readonly<Record<string, string>>;

class InlineStyleDirective extends Directive {
  #previous: Styles = {};

  constructor(part: PartInfo) {
    super(part);
    if (part.type !== PartType.ELEMENT) {
      throw new Error(
        'inlineStyle() must be used in an element position, not in an attribute value or child.',
      );
    }
  }

  override render(_styles: Styles): typeof noChange {
    return noChange;
  }

  override update(part: ElementPart, [styles]: [Styles]): typeof noChange {
    const { style } = part.element as HTMLElement;
    for (const name of Object.keys(this.#previous)) {
      if (!(name in styles)) {
        style.removeProperty(name);
      }
    }
    for (const [name, value] of Object.entries(styles)) {
      if (this.#previous[name] !== value) {
        style.setProperty(name, value);
      }
    }
    this.#previous = styles;
    return noChange;
  }
}

/** Takes CSS property names, as in `<div ${inlineStyle({ left: '10%', '--x': '1' })}>`. */
export const inlineStyle: (styles: Styles) => DirectiveResult<typeof InlineStyleDirective> =
  directive(InlineStyleDirective);
