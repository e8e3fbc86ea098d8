/** Recognises one XML document by the tags of its root element. */

/** Comments, processing instructions, CDATA and document type declarations. The last one may be cut off. */
const nonElements =
  /<!--.*?(?:-->|$)|<\?.*?(?:\?>|$)|<!\[CDATA\[.*?(?:]]>|$)|<!DOCTYPE[^<>[]*(?:\[[^\]]*]?\s*)?>?/gis;
const xmlTag = /<(\/?)([\p{L}_][\p{L}\d_:.-]*)(?=[\s/>])(?:[^<>"']|"[^<"]*"|'[^<']*')*>/gu;

/** Returns undefined if the text is neither one document nor its start. */
export function checkXml(text: string): 'open' | 'complete' | undefined {
  if (!text.startsWith('<')) return undefined;
  const elements = text.replace(nonElements, '').trim();
  const [root] = elements.matchAll(xmlTag);
  // The attributes of the root can continue in the next line.
  if (root?.index !== 0) return /^(?:<[\p{L}_][^<>]*)?$/u.test(elements) ? 'open' : undefined;
  let depth = 0;
  for (const { 0: tag, 1: slash, 2: name, index } of elements.matchAll(xmlTag)) {
    if (name !== root[2]) continue;
    if (slash === '/') depth -= 1;
    else if (!tag.endsWith('/>')) depth += 1;
    if (depth <= 0) return index + tag.length === elements.length ? 'complete' : undefined;
  }
  // A log line such as "<info> started" has a space and text after its tag.
  return /^ +[^\s<]/.test(elements.slice(root[0].length)) ? undefined : 'open';
}
