/** Parses a text that names several topics, such as `orders, *-orders`. No topic name contains `,` or `*`. */

/** Returns true if the text is a list or a pattern, even if only one topic matches it. */
export function isTopicList(text: string): boolean {
  return /[,*]/.test(text);
}

/** Returns the distinct names and patterns. */
export function splitTopicList(text: string): readonly string[] {
  return [...new Set(text.split(',').map((entry) => entry.trim()))].filter((entry) => entry !== '');
}
