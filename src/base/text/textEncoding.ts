/** The names of text encodings. */

/** A name that iconv-lite knows, in lower case and without punctuation. */
export type TextEncoding = string;

/** The display names of the common encodings. `euckr` covers all of Windows code page 949. */
const encodingNames: Readonly<Record<TextEncoding, string>> = {
  utf8: 'UTF-8',
  utf16le: 'UTF-16LE',
  utf16be: 'UTF-16BE',
  euckr: 'EUC-KR',
  shiftjis: 'Shift-JIS',
  eucjp: 'EUC-JP',
  gbk: 'GBK',
  gb18030: 'GB18030',
  cp950: 'Big5',
  windows1250: 'Windows-1250',
  windows1251: 'Windows-1251',
  windows1252: 'Windows-1252',
  windows1253: 'Windows-1253',
  windows1254: 'Windows-1254',
  windows1255: 'Windows-1255',
  windows1256: 'Windows-1256',
  windows1257: 'Windows-1257',
  windows1258: 'Windows-1258',
  windows874: 'Windows-874',
  koi8r: 'KOI8-R',
  cp866: 'CP866',
  iso88591: 'ISO-8859-1',
};

export const commonEncodings: readonly TextEncoding[] = Object.keys(encodingNames);

/** The languages for which Windows saves text in each code page. */
const encodingLanguages = Object.entries({
  euckr: /^ko\b/,
  shiftjis: /^ja\b/,
  cp950: /^zh-(?:tw|hk|hant)/,
  gbk: /^zh\b/,
  windows1250: /^(?:cs|hr|hu|pl|ro|sk|sl)\b/,
  windows1251: /^(?:be|bg|mk|ru|uk)\b/,
  windows1253: /^el\b/,
  windows1254: /^tr\b/,
  windows1255: /^he\b/,
  windows1256: /^(?:ar|fa)\b/,
  windows1257: /^(?:et|lt|lv)\b/,
  windows1258: /^vi\b/,
  windows874: /^th\b/,
});

/** @param locale a language tag such as `ko` or `zh-TW` */
export function findLocaleEncoding(locale: string): TextEncoding | undefined {
  return encodingLanguages.find(([, languages]) => languages.test(locale.toLowerCase()))?.[0];
}

export function getEncodingName(encoding: TextEncoding): string {
  return encodingNames[encoding] ?? encoding;
}

/** Ignores case and punctuation. Java's `ms1252` and `latin1` mean the same as in Java. */
export function normalizeEncoding(name: string): TextEncoding {
  const id = name.toLowerCase().replace(/[^a-z\d]/g, '');
  return id === 'latin1' ? 'iso88591' : id.replace(/^ms(?=\d)/, 'cp');
}
