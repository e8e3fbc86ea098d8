/** Resolves a value from the code with the settings of one service. */
import type { CodeValue } from '../../scan/code/codeValue.ts';
import type { Fact, SourceLine } from '../model/fact.ts';
import type { ServiceSettings } from '../settings/serviceSettings.ts';

/** A Spring expression that is only a string. */
const quotedText = /^#\{'([^']*)'\}$/;

/** The result is unknown if the alternatives differ, or if one is another Spring expression (`#{…}`). */
export function linkCodeValue(
  value: CodeValue,
  settings: Pick<ServiceSettings, 'expand'>,
  source: SourceLine,
): Fact<string> {
  const unknown = { kind: 'unknown', source } as const;
  const facts =
    value.kind === 'texts'
      ? value.texts.map((text) => settings.expand(text.replace(quotedText, '$1'), source))
      : [];
  const [first = unknown] = facts;
  if (first.kind === 'unknown' || first.value.includes('#{')) return unknown;
  return facts.every((fact) => fact.kind !== 'unknown' && fact.value === first.value) ? first : unknown;
}
