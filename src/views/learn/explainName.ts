/** Explains a topic name that follows the naming convention. Custom segments and types get only names. */
import type { Localizer } from '../../base/localizer.ts';
import { checkTopicName, getRulerSegments } from '../../formats/naming/check.ts';
import type { NamingConvention } from '../../formats/naming/convention.ts';
import { getNameTemplate } from '../../formats/naming/nameTemplate.ts';
import type { ResultPart } from './learnProtocol.ts';

/** Returns no segments if the name is exempt from the convention, or does not follow it. */
export function explainSegments(
  name: string,
  convention: NamingConvention,
  l10n: Localizer,
): readonly ResultPart[] {
  const template = getNameTemplate(convention);
  const segments = getRulerSegments(name, convention);
  if (segments.map(({ text }) => text).join(template?.separator) !== name) return [];
  const segmentMeanings = new Map([
    ['service', l10n.t('service: the product')],
    ['domain', l10n.t('domain: business area')],
    ['type', l10n.t('type: kind of message')],
    ['description', l10n.t('description: subject')],
    ['version', l10n.t('version: data format')],
  ]);
  const typeMeanings = new Map([
    ['event', l10n.t('event: a past fact')],
    ['cmd', l10n.t('cmd: a request to act')],
    ['log', l10n.t('log: data for analysis')],
  ]);
  const types = template?.segments.find(({ kind }) => kind === 'type')?.values ?? [];
  const typeLines = types.map((type) => `• ${typeMeanings.get(type) ?? type}`);
  return segments.map(({ segment, text }) => {
    const meaning = segmentMeanings.get(segment) ?? segment;
    return { label: text, text: segment === 'type' ? [meaning, ...typeLines].join('\n') : meaning };
  });
}

/** Returns the linter's finding for the name with an environment, unless the convention expects one. */
export function explainEnvironment(
  name: string,
  convention: NamingConvention,
  l10n: Localizer,
): string | undefined {
  const template = getNameTemplate(convention);
  if (template === undefined || template.segments.some(({ holdsEnvironment }) => holdsEnvironment))
    return undefined;
  const withEnvironment = `prod${template.separator}${name}`;
  const sentence = checkTopicName(withEnvironment, convention).find(
    ({ code }) => code === 'environment',
  )?.sentence;
  if (sentence === undefined) return undefined;
  return l10n.t(
    'For {0}, the linter would report: “{1}”',
    withEnvironment,
    l10n.t(sentence.template, ...sentence.values),
  );
}
